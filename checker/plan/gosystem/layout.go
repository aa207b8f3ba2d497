package gosystem

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// layout describes the memory of a state's struct.
type layout struct {
	fields []field
	mask   []uint64 // by word: the bits of the fields, without padding
}

// field is a boolean or an integer somewhere in the struct.
type field struct {
	path   string // "Client[0].Token"
	offset uintptr
	typ    reflect.Type
}

// maxBytes is the size of the largest state that the search can store.
const maxBytes = 1024

const wordBytes = 8

// newLayout returns the layout of a state's type, or says why the search cannot store that type.
func newLayout(t reflect.Type) (layout, error) {
	if t.Kind() != reflect.Struct || t.Size() == 0 {
		return layout{}, fmt.Errorf("the state has type %s; use a struct with at least one field", t)
	}
	if t.Size() > maxBytes {
		return layout{}, tooLarge(t, maxBytes)
	}

	l := layout{mask: make([]uint64, (t.Size()+wordBytes-1)/wordBytes)}
	err := l.add(field{typ: t})
	return l, err
}

// tooLarge returns the error for a struct of more than limit bytes.
func tooLarge(t reflect.Type, limit int) error {
	bySize := func(a, b reflect.StructField) int { return cmp.Compare(a.Type.Size(), b.Type.Size()) }
	largest := slices.MaxFunc(slices.Collect(t.Fields()), bySize)
	return fmt.Errorf("the state takes %s bytes, and the limit is %s; its largest field is %s, with %s bytes",
		report.Number(int64(t.Size())), report.Number(int64(limit)), largest.Name, report.Number(int64(largest.Type.Size())))
}

// add records the booleans and integers within f.
func (l *layout) add(f field) error {
	kind := f.typ.Kind()
	if kind == reflect.Struct || kind == reflect.Array {
		for _, part := range f.parts() {
			if err := l.add(part); err != nil {
				return err
			}
		}
		return nil
	}

	isBoolOrInteger := reflect.Bool <= kind && kind <= reflect.Uint64
	if !isBoolOrInteger {
		return fmt.Errorf("the state's field %s has type %s; use booleans, integers, and arrays and structs of those", f.path, f.typ)
	}

	l.fields = append(l.fields, f)
	f.setAllBits(l.mask)
	return nil
}

func (f field) isBool() bool { return f.typ.Kind() == reflect.Bool }

func (f field) setAllBits(state []uint64) {
	memory := f.bytes(state)
	for i := range memory {
		memory[i] = 0xff
	}
}

// parts returns the elements of an array, or the fields of a struct.
func (f field) parts() (parts []field) {
	if f.typ.Kind() == reflect.Array {
		element := f.typ.Elem()
		for i := range f.typ.Len() {
			path := fmt.Sprintf("%s[%d]", f.path, i)
			parts = append(parts, field{path, f.offset + uintptr(i)*element.Size(), element})
		}
		return parts
	}

	for member := range f.typ.Fields() {
		if member.Name != "_" { // Go's == ignores a blank field too
			path := strings.TrimPrefix(f.path+"."+member.Name, ".")
			parts = append(parts, field{path, f.offset + member.Offset, member.Type})
		}
	}
	return parts
}

// clearPadding makes equal structs equal words. Go leaves the content of padding undefined.
func (l *layout) clearPadding(state []uint64) {
	for i, mask := range l.mask {
		state[i] &= mask
	}
}

// structsDiffer reports whether two states differ in a field, and not only in a counter of faults.
func (l *layout) structsDiffer(a, b []uint64) bool {
	for i, mask := range l.mask {
		if (a[i]^b[i])&mask != 0 {
			return true
		}
	}
	return false
}

func (f field) address(state []uint64) unsafe.Pointer {
	return unsafe.Add(unsafe.Pointer(&state[0]), f.offset)
}

// bytes returns the field's memory within a state.
func (f field) bytes(state []uint64) []byte {
	return unsafe.Slice((*byte)(f.address(state)), f.typ.Size())
}

// text prints the field. Going by its address lets fmt call String on an unexported field too.
func (f field) text(state []uint64) string {
	return phrase.OneLine(fmt.Sprint(reflect.NewAt(f.typ, f.address(state)).Elem()))
}

// view returns a state as its struct. That is safe because newLayout rejects pointers.
func view[S any](state []uint64) *S { return (*S)(unsafe.Pointer(&state[0])) }
