package caveat

import "lockcheck/model/murphi/syntax"

// Procedures of part/observer.murphi. They are known by name, because a model may have the part inlined.
const noteAccept, noteStop = "note_accept", "note_stop"

// procedure returns the model's function of that name, or nil.
func (c check) procedure(name string) *syntax.Func {
	for _, f := range c.Model.Funcs {
		if f.Name == name {
			return f
		}
	}
	return nil
}

// coversOfAcceptedWrites names what the observer expects of some accepted write. Those covers are
// statements, because a flag for a top-level cover would add half as many states again.
func (c check) coversOfAcceptedWrites() (names []string) {
	accept := c.procedure(noteAccept)
	if accept == nil {
		return nil
	}
	for _, s := range accept.Body {
		if cover, ok := s.(*syntax.PropStmt); ok && cover.Prop == syntax.Cover {
			names = append(names, cover.Message)
		}
	}
	return names
}
