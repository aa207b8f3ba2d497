package configfile

import "slices"

// zeroValueContent returns the options in a local variable of Go that starts empty, as after
// "var opts redislock.Options". They are shown only if each later use of the name assigns one
// field, or passes the variable to the library.
func (r *argumentReader) zeroValueContent(s span) content {
	s = r.bare(s)
	if r.language != golang || s.end-s.start != 1 {
		return content{}
	}
	uses := r.tokensByName()[r.at(s.start).text]
	if len(uses) == 0 || len(uses) > maxCollection || !r.declaresZeroValue(uses[0]) {
		return content{}
	}
	block := r.parents[uses[0]]
	if !r.at(block).is("{") || s.start > r.closers[block] { // other files can change a variable of the package
		return content{}
	}

	all := content{isShown: true}
	for _, i := range uses[1:] {
		assignsField := r.beginsLine(i) && !r.at(i-1).is(",") && r.at(i+1).is(".") && r.at(i+3).is("=")
		switch {
		case i > r.closers[block], r.isPassedToLibrary(i):
		case assignsField:
			all.add(r.changeAt(i))
		default:
			return content{}
		}
	}
	return all
}

// declaresZeroValue reports whether the name at i is declared with a type of the library, and without a value.
func (r *argumentReader) declaresZeroValue(i int) bool {
	typeStart := i + 1
	if r.at(typeStart).is("*") {
		typeStart++
	}
	isLibrarys := slices.Contains(r.known.Words, r.imports.original(r.at(typeStart).text)) && r.at(typeStart+1).is(".")
	end := typeStart + 3
	return r.at(i-1).is("var") && isLibrarys && (r.beginsLine(end) || r.at(end).is(";"))
}

// isPassedToLibrary reports whether the variable at i, or its address, is an argument of this lock call or of a renewal.
func (r *argumentReader) isPassedToLibrary(i int) bool {
	open := r.parents[i]
	isWhole := (r.at(i-1).is(",") || r.isAddressPassed(i)) && r.at(i+1).is(",", ")")
	isRenewal := r.at(open-2).is(".") && r.at(open-1).is(r.known.RenewedBy...)
	return r.at(open).is("(") && isWhole && (open == r.site.open || isRenewal)
}
