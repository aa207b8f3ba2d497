package analysis

import (
	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/internal/typecheck"
	"lockcheck/model/murphi/syntax"
)

// Run analyses a model that type-checked without errors and reports to r. It sets
// Func.Pure, Rule.Mints, Rule.TopConjuncts and Type.Asymmetric. If symmetry is
// true, it warns about each scalarset that cannot be reduced.
func Run(m *syntax.Model, info *typecheck.Info, symmetry bool, r *diag.Reporter) {
	an := &analyzer{
		Reporter: r, model: m, info: info, symmetry: symmetry,
		summaries:     map[*syntax.Func]*summary{},
		funcEffects:   map[*syntax.Func]*effect{},
		killSets:      map[syntax.Node]*killSet{},
		funcWriteSets: map[*syntax.Func]writeSet{},
		minters:       map[*syntax.Func][]syntax.Expr{},
		mayFails:      map[failKey]*failure{},
		variables:     map[syntax.Expr][]syntax.Decl{},
		intervals:     map[syntax.Expr][2]int64{},
		historyCode:   map[syntax.Stmt]bool{},
		historyConds:  map[*syntax.IfClause]bool{},
		warned:        map[*syntax.Type]bool{},
	}
	if an.checkPurity(); an.Failed() {
		return
	}
	an.checkOrdinals()
	an.findDetachedAliases()
	an.findDefinedness()
	for _, rule := range m.Rules {
		an.checkTopConjuncts(rule)
	}
	an.checkHistory()
	an.checkSymmetry()
	if an.optimistic && !an.Failed() {
		// An optimistic fact is enough to accept a model, but not to reduce it.
		an.strict = true
		clear(an.mayFails)
		an.findDefinedness()
		an.checkSymmetry()
	}
	an.checkLoopDirections()
	an.markUncalled()
}

// analyzer holds the results that the analyses share.
type analyzer struct {
	*diag.Reporter
	model    *syntax.Model
	info     *typecheck.Info
	symmetry bool

	defined      *definedness
	detached     map[*syntax.AliasDecl]bool // an index may change while the alias is bound
	unsetTargets map[*syntax.Assign]bool    // updates x := e | x and x := e & x where x may be undefined
	historyCode  map[syntax.Stmt]bool       // statements that only update history
	historyConds map[*syntax.IfClause]bool  // conditions that depend on history
	warned       map[*syntax.Type]bool      // scalarsets already reported as asymmetric
	finder       factFinder                 // reused to save allocations
	optimistic   bool                       // something counts as defined without proof
	strict       bool                       // use proven facts only

	// Memoized results.
	summaries     map[*syntax.Func]*summary
	funcEffects   map[*syntax.Func]*effect
	killSets      map[syntax.Node]*killSet
	funcWriteSets map[*syntax.Func]writeSet
	minters       map[*syntax.Func][]syntax.Expr
	mayFails      map[failKey]*failure
	variables     map[syntax.Expr][]syntax.Decl
	intervals     map[syntax.Expr][2]int64
}
