package syntax

import (
	"reflect"
	"sync"
)

// Clone returns a deep copy of a model that has not been checked. Configuring and
// checking modify a tree, so they can each take a clone of one parse. Clone only
// reads m, and may be called concurrently.
func (m *Model) Clone() *Model {
	cloner{}.detach(reflect.ValueOf(&m).Elem())
	return m
}

// A cloner maps type expressions to their copies. They are the only nodes with
// several parents, as in `var a, b: T`, and mapping all nodes costs as much as parsing.
type cloner map[any]reflect.Value

// detach replaces everything that the variable v refers to by copies.
func (c cloner) detach(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for _, i := range referenceFields(v.Type()) {
			c.detach(v.Field(i))
		}
	case reflect.Slice:
		if !v.IsNil() {
			elements := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
			for i := range reflect.Copy(elements, v) {
				c.detach(elements.Index(i))
			}
			v.Set(elements)
		}
	case reflect.Pointer, reflect.Interface: // every interface holds a pointer
		if v.IsNil() {
			return
		}
		original, isType := v.Interface(), v.Type() == typeExprType
		if isType && c[original].IsValid() {
			v.Set(c[original])
			return
		}
		node := reflect.ValueOf(original).Elem()
		clone := reflect.New(node.Type())
		clone.Elem().Set(node)
		c.detach(clone.Elem())
		set(v, clone)
		if isType {
			c[original] = clone
		}
	}
}

// set is v.Set(node), which is slow for an interface, because it compares the methods each time.
func set(v, node reflect.Value) {
	switch variable := v.Addr().Interface().(type) {
	case *Expr:
		*variable = node.Interface().(Expr)
	case *Stmt:
		*variable = node.Interface().(Stmt)
	default:
		v.Set(node)
	}
}

var (
	typeExprType = reflect.TypeFor[TypeExpr]()
	fieldsByType sync.Map // reflect.Type to []int
)

// referenceFields returns the fields of a struct that can refer to other nodes.
// Unexported ones do so only after checking.
func referenceFields(t reflect.Type) (fields []int) {
	if known, ok := fieldsByType.Load(t); ok {
		return known.([]int)
	}
	for i := range t.NumField() {
		f := t.Field(i)
		if !f.IsExported() {
			continue
		}
		kind := f.Type.Kind()
		isReference := kind == reflect.Pointer || kind == reflect.Interface || kind == reflect.Slice
		if isReference || kind == reflect.Struct && referenceFields(f.Type) != nil {
			fields = append(fields, i)
		}
	}
	fieldsByType.Store(t, fields)
	return fields
}
