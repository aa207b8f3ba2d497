package syntax

// Model is a parsed model. Parse builds the tree; murphi.Check resolves it in
// place and sets the fields marked so.
type Model struct {
	Sources []*Source // Sources[0] is the model, then parts in order of inclusion
	Head    Head      // annotations that belong to the whole file
	Items   []Item    // declarations, functions and rules in order, parts in place

	// Set by Check.
	Consts     []*ConstDecl
	Types      []*TypeDecl
	Vars       []*VarDecl  // state variables in order of declaration
	Funcs      []*Func     // functions and procedures
	Starts     []*Rule     // start states
	Rules      []*Rule     // simple rules, in file order
	Properties []*Rule     // top-level properties, in file order
	Asserts    []*PropStmt // assert statements, in file order
	CoverStmts []*PropStmt // cover statements, in file order
	Scalarsets []*Type     // distinct scalarset types in order of declaration
	Ordinals   []*Type     // distinct ordinal types in order of declaration
	Numbers    int         // see NumberOf
}

// Annotated reports whether the model is a lockcheck protocol (it carries a
// protocol annotation) rather than a plain Murphi model.
func (m *Model) Annotated() bool { return m.Head.Protocol != nil }

// Item is a top-level declaration, function or rule: *ConstDecl, *TypeDecl,
// *VarDecl, *Func, *Rule, *Ruleset or *AliasRule.
type Item interface{ Node }

// Decl is what an identifier can refer to: *ConstDecl, *EnumMember, *VarDecl,
// *Param, *Quantifier or *AliasDecl.
type Decl interface{ Node }

// ConstDecl is `const Name: Value`.
type ConstDecl struct {
	Span
	Name  string
	Value Expr

	Param  *ParamAnn // annotation param: a parameter of the check
	Timing bool      // annotation timing
	Role   string    // annotation role

	// These apply while the constant is true.
	Refuses string      // annotation refuses: why the parameters are invalid
	Selects *SelectsAnn // annotation selects

	// Set by Check.
	Type *Type
	Val  int64 // the value: a number, or the index of an enum member
}

// TypeDecl is `type Name: Expr`.
type TypeDecl struct {
	Span
	Name string
	Expr TypeExpr

	Ordinal bool     // annotation ordinal
	Names   []string // annotation names: how scalarset values print

	Type *Type // set by Check
}

// VarDecl is one name of `var a, b: T`, a field of a record, or a local
// variable. Names declared together share TypeExpr; Last marks the final one
// of such a group, for the printer.
type VarDecl struct {
	Span
	Name     string
	TypeExpr TypeExpr
	Last     bool

	History bool   // annotation history; a field inherits it from its variable
	Owner   Owner  // annotation owner; "" for a field that inherits it
	Doc     string // the description after the owner
	Role    string // annotation role
	Budget  string // set by Configure: the kind of fault that it counts down
	Hidden  bool   // set by an analysis that adds the variable for itself: no trace shows it

	// Set by Check.
	Type  *Type
	Local bool
	// Unset marks the local variable that Check makes of an argument `undefined`. It is in
	// no frame, and nothing assigns it.
	Unset  bool
	Slot   int // state variables: index in Model.Vars; locals: index in Frame
	number int // see NumberOf
}

// Param is a parameter of a function or procedure.
type Param struct {
	Span
	Name     string
	TypeExpr TypeExpr
	Var      bool // by reference
	Last     bool

	// Set by Check.
	Type   *Type
	number int // see NumberOf
}

// EnumMember is a member of an enum type.
type EnumMember struct {
	Span
	Name  string
	Index int64
	Type  *Type // set by Check
}

// Quantifier is `v: T` or `v := From to To by By`, in for, forall, exists and
// ruleset.
type Quantifier struct {
	Span
	Name     string
	TypeExpr TypeExpr // nil in the range form
	From, To Expr     // nil in the type form
	By       Expr     // nil means 1

	// Type is set by Check. In the range form it is a Range between the
	// bounds if these are constant, over all integers otherwise.
	Type   *Type
	number int // see NumberOf
}

// AliasDecl is `Name: Value` in an alias rule or statement. It is bound once, on
// entry: by reference if Value is a designator, otherwise by value.
type AliasDecl struct {
	Span
	Name  string
	Value Expr

	number int // set by Check, see NumberOf
}

// NumberOf returns the unique number, from 1 to Model.Numbers-1, of a variable,
// parameter, quantifier or alias in a checked model. It returns 0 for other
// declarations.
func NumberOf(d Decl) int {
	switch d := d.(type) {
	case *VarDecl:
		return d.number
	case *Param:
		return d.number
	case *Quantifier:
		return d.number
	case *AliasDecl:
		return d.number
	}
	return 0
}

// AssignNumber gives n the next number for [NumberOf], if it needs one. It is for
// the type checker.
func (m *Model) AssignNumber(n Node) {
	next := m.Numbers
	switch d := n.(type) {
	case *VarDecl:
		d.number = next
	case *Param:
		d.number = next
	case *Quantifier:
		d.number = next
	case *AliasDecl:
		d.number = next
	default:
		return
	}
	m.Numbers++
}

// Func is a function, or a procedure when Result is nil.
type Func struct {
	Span
	Name    string
	Params  []*Param
	Result  TypeExpr
	Locals  []Item // const, type and var declarations
	Body    []Stmt
	Observe bool // annotation observe
	// Exhaustive is the annotation that makes each switch in the body list every value once.
	Exhaustive bool

	// Set by Check.
	ResultType *Type
	Pure       bool // writes no state variable and no by-reference parameter
}

// RuleKind says what a Rule is.
type RuleKind uint8

const (
	SimpleRule RuleKind = iota
	StartState
	Property
)

// PropKind says what a property claims.
type PropKind uint8

const (
	Invariant PropKind = iota // assert is the same word at top level
	Assume
	Cover
	Liveness
)

// Rule is a simple rule, a start state or a top-level property.
type Rule struct {
	Span
	Kind   RuleKind
	Name   string // "" when the source gives none
	Guard  Expr   // SimpleRule; nil means true
	Locals []Item
	Body   []Stmt
	Prop   PropKind // Property
	Expr   Expr     // Property

	Ann RuleAnn

	// Set by Check. Scope holds the enclosing quantifiers and aliases,
	// outermost first; Params are the quantifiers among them: the rule's
	// instances are all their values, the last varying fastest.
	Index  int // position in Model.Rules, Starts or Properties
	Scope  []Decl
	Params []*Quantifier
	Title  string // Name, or a stable invented one ("rule 3", "invariant 1")
	Mints  []*Type
	// TopConjuncts are the conjuncts `v < TOP` of the guard that stand for
	// "the tokens of other checkers have not run out": true under ranks.
	TopConjuncts []Expr
	Off          bool // switched off: its guard reads as false (see Configure)
	Uncalled     bool // with these constants, no rule calls the procedure of Ann.WhenCalled
	CalledIf     Expr // if Uncalled, the false constant in the guard of a rule that would call it, or nil
	Absent       bool // the type of Ann.WhenSeveral has only one value
	actor        int  // set by Check: one more than ActorParam
}

// Ruleset is `ruleset q; q do items end`.
type Ruleset struct {
	Span
	Params []*Quantifier
	Items  []Item // *Rule, *Ruleset, *AliasRule
}

// AliasRule is `alias a: e; b: e do items end` around rules.
type AliasRule struct {
	Span
	Aliases []*AliasDecl
	Items   []Item
}

// TypeExpr is a type as written: *TypeName, *RangeExpr, *EnumExpr,
// *RecordExpr, *ArrayExpr or *ScalarsetExpr.
type TypeExpr interface{ Node }

type (
	// TypeName refers to a declared type, or to boolean (in lower case).
	TypeName struct {
		Span
		Name string
		Decl *TypeDecl // set by Check; nil for boolean
	}
	RangeExpr struct {
		Span
		Lo, Hi Expr
	}
	EnumExpr struct {
		Span
		Members []*EnumMember
	}
	RecordExpr struct {
		Span
		Fields []*VarDecl
	}
	ArrayExpr struct {
		Span
		Index, Elem TypeExpr
	}
	ScalarsetExpr struct {
		Span
		Size Expr
	}
)
