package gosystem

import (
	"fmt"
	"reflect"
	"strings"
	"unsafe"

	"lockcheck/checker/report/phrase"
)

// layout describes the memory of a state's struct, which is also its packed form.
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

func newLayout(t reflect.Type) (layout, error) {
	l := layout{mask: make([]uint64, (t.Size()+7)/8)}
	if t.Kind() != reflect.Struct || t.Size() == 0 {
		return l, fmt.Errorf("the state has type %s; use a struct with at least one field", t)
	}
	err := l.add(field{typ: t})
	return l, err
}

// add records the booleans and integers within f.
func (l *layout) add(f field) error {
	switch t := f.typ; {
	case t.Kind() == reflect.Struct:
		for sub := range t.Fields() {
			if sub.Name == "_" {
				continue
			}
			if err := l.add(field{strings.TrimPrefix(f.path+"."+sub.Name, "."), f.offset + sub.Offset, sub.Type}); err != nil {
				return err
			}
		}
	case t.Kind() == reflect.Array:
		for i := range t.Len() {
			if err := l.add(field{fmt.Sprintf("%s[%d]", f.path, i), f.offset + uintptr(i)*t.Elem().Size(), t.Elem()}); err != nil {
				return err
			}
		}
	case reflect.Bool <= t.Kind() && t.Kind() <= reflect.Uint64:
		l.fields = append(l.fields, f)
		bytes := unsafe.Slice((*byte)(f.in(l.mask)), t.Size())
		for i := range bytes {
			bytes[i] = 0xff
		}
	default:
		return fmt.Errorf("the state's field %s has type %s; use booleans, integers, and arrays and structs of those", f.path, t)
	}
	return nil
}

// clearPadding makes equal structs equal words. Go leaves the content of padding undefined.
func (l *layout) clearPadding(state []uint64) {
	for i, mask := range l.mask {
		state[i] &= mask
	}
}

func (f field) in(state []uint64) unsafe.Pointer {
	return unsafe.Add(unsafe.Pointer(&state[0]), f.offset)
}

// text prints the field. Going by its address lets fmt call String on an unexported field too.
func (f field) text(state []uint64) string {
	return phrase.OneLine(fmt.Sprint(reflect.NewAt(f.typ, f.in(state)).Elem()))
}

// view returns a packed state as its struct. That is safe because newLayout rejects pointers.
func view[S any](state []uint64) *S { return (*S)(unsafe.Pointer(&state[0])) }
