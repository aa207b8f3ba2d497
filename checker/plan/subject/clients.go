package subject

import (
	"slices"

	"lockcheck/checker/engine/views"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// MayNeedExtraClient reports whether a harm may need more clients than the check has. In a queue, a
// waiter can mistake the exit of the waiter before it for its turn, which takes three. A user's
// model may have such a race too. A proof covers any number.
func MayNeedExtraClient(check *Config) bool {
	hasQueue := slices.ContainsFunc(check.Model.Vars, func(v *syntax.VarDecl) bool { return v.Role == "queue" })
	return (hasQueue || !check.Library) && !check.Request.Prove
}

// Clients is the declaration of the scalarset whose size a proof leaves open.
type Clients struct {
	Decl *syntax.TypeDecl
	Set  *syntax.ScalarsetExpr
	Size *syntax.ConstDecl // nil if the size is a literal
}

// FindClients returns the scalarset named client, or else the one whose size is
// the parameter clients, or else the only one. m need not be checked.
func FindClients(m *syntax.Model) (Clients, error) {
	var all []Clients
	consts := map[string]*syntax.ConstDecl{}
	for _, item := range m.Items {
		switch d := item.(type) {
		case *syntax.ConstDecl:
			consts[d.Name] = d
		case *syntax.TypeDecl:
			if set, ok := d.Expr.(*syntax.ScalarsetExpr); ok {
				all = append(all, Clients{d, set, consts[syntax.PrintExpr(set.Size)]})
			}
		}
	}
	i := slices.IndexFunc(all, func(c Clients) bool { return c.Decl.Name == "client" })
	if i < 0 {
		i = slices.IndexFunc(all, func(c Clients) bool { return c.Flag() == "clients" || len(all) == 1 })
	}
	if i < 0 {
		return Clients{}, &views.Unsupported{What: "a model without a type `client: scalarset(N)`"}
	}
	c := all[i]
	if _, ok := (*c.number()).(*syntax.Int); !ok {
		return Clients{}, &views.Unsupported{At: *c.number(), What: "a number of clients that is computed from other values"}
	}
	return c, nil
}

// number returns the expression that sets the number of clients.
func (c Clients) number() *syntax.Expr {
	if c.Size != nil {
		return &c.Size.Value
	}
	return &c.Set.Size
}

// Flag returns the parameter that sets the number of clients, or "".
func (c Clients) Flag() string {
	if c.Size == nil || c.Size.Param == nil {
		return ""
	}
	return c.Size.Param.Flag
}

// ClientsFlag returns the parameter that sets a model's number of clients, or "".
func ClientsFlag(m *syntax.Model) string {
	c, _ := FindClients(m)
	return c.Flag()
}

// ClientType returns the name of the scalarset whose size a proof leaves open, or "".
func ClientType(m *syntax.Model) string {
	c, err := FindClients(m)
	if err != nil {
		return ""
	}
	return c.Decl.Name
}

// VariesClients reports whether the scalarset of a proof is that of the lock's clients, and not, say, of
// its nodes. flag is the parameter for their number, or "". m must be checked.
func VariesClients(m *syntax.Model, flag string) bool {
	c, err := FindClients(m)
	if err != nil || c.Flag() != flag {
		return false
	}
	takesOne := func(r *syntax.Rule) bool {
		return slices.ContainsFunc(r.Params, func(q *syntax.Quantifier) bool { return q.Type == c.Decl.Type })
	}
	acquiring := roles.Rules(m, "acquire")
	return c.Decl.Name == "client" || acquiring == nil || slices.ContainsFunc(acquiring, takesOne)
}

// ClientRange returns the numbers of clients that a model allows: those of the parameter flag, or
// without one its own number. Both are 0 if that is unknown.
func ClientRange(m *syntax.Model, flag string) (least, most int) {
	for _, p := range murphi.Params(m) {
		if p.Flag == flag {
			return int(p.Lo), int(p.Hi)
		}
	}
	c, err := FindClients(m)
	if err != nil {
		return 0, 0
	}
	own := int((*c.number()).(*syntax.Int).Value)
	return own, own
}

// ResizeClients gives an unchecked model n clients. If a parameter sets their number, it then allows n.
func ResizeClients(m *syntax.Model, n int) error {
	c, err := FindClients(m)
	if err == nil {
		c.Resize(n)
		c.Allow(n)
	}
	return err
}

// LacksClientNames reports whether a model names its clients, but fewer than n.
func LacksClientNames(m *syntax.Model, n int) bool {
	c, err := FindClients(m)
	return err == nil && c.Decl.Names != nil && len(c.Decl.Names) < n
}

// DropClientNames leaves the clients of an unchecked model with their default names.
func DropClientNames(m *syntax.Model) {
	if c, err := FindClients(m); err == nil {
		c.Decl.Names = nil
	}
}

// Allow extends the range of the parameter for the number of clients, if there is one, to n.
func (c Clients) Allow(n int) {
	if c.Flag() == "" {
		return
	}
	c.Size.Param = new(*c.Size.Param)
	c.Size.Param.Lo = min(c.Size.Param.Lo, int64(n))
	c.Size.Param.Hi = max(c.Size.Param.Hi, int64(n))
}

func (c Clients) Resize(n int) {
	if len(c.Decl.Names) < n {
		c.Decl.Names = nil
	}
	*c.number() = &syntax.Int{Span: c.Set.Span, Value: int64(n)}
}

// RequireSameCheck returns an error if an annotation gives the checked model m other parameters or further
// properties with another number of clients. A proof takes both from m.
func (c Clients) RequireSameCheck(m *syntax.Model) error {
	if c.Flag() != "" && c.Size.Param.Implies.Flag != "" {
		return &views.Unsupported{At: c.Size.Span, What: "a number of clients that implies another parameter"}
	}
	for _, r := range m.Properties {
		if r.Absent && c.isCalled(m, r.Ann.WhenSeveral.Name) {
			return &views.Unsupported{At: r.Span, What: "a property that exists only with more clients than the default"}
		}
	}
	return nil
}

// isCalled reports whether a name stands for the type of the clients, also as an alias.
func (c Clients) isCalled(m *syntax.Model, name string) bool {
	return slices.ContainsFunc(m.Items, func(item syntax.Item) bool {
		d, isType := item.(*syntax.TypeDecl)
		return isType && d.Name == name && d.Type == c.Decl.Type
	})
}
