package verify

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/internal/search/property"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify/internal/advice/repair"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/probe"
	"lockcheck/checker/verify/internal/verdict"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// A token that does not rise, or a counter that goes back, breaks the rules of an ordinal type. Such a
// model is searched again with that type as the plain range that it declares. The range's bound can fake
// a bug or hide one, so that search gives only counterexamples that stay below it, and proves nothing.

// The budget of that search, unless the request has a limit.
const plainStates, plainZones = 1_000_000, 50_000

// A BrokenTokensError says that a model breaks the rules of an ordinal type, and that no counterexample
// was found with plain tokens either. It wraps the [*ModelError] or [*checker.SpecError] that says where.
type BrokenTokensError struct{ Err error }

func (e *BrokenTokensError) Error() string { return e.Err.Error() }
func (e *BrokenTokensError) Unwrap() error { return e.Err }

// An unfinishedError is a [*BrokenTokensError] whose search with plain tokens has ended at a limit.
type unfinishedError struct {
	error
	limit *checker.Limit
}

func (e *unfinishedError) Error() string { return e.error.Error() + "; " + UnfinishedSearch(e) }
func (e *unfinishedError) Unwrap() error { return e.error }

// UnfinishedSearch names the limit because of which a [*BrokenTokensError] has no counterexample, or returns "".
func UnfinishedSearch(err error) string {
	unfinished, ok := errors.AsType[*unfinishedError](err)
	if !ok {
		return ""
	}
	return "the search for a counterexample ended early: " + report.LimitText(unfinished.limit)
}

// AllowBrokenTokens makes [Target.Plan] accept a model whose only errors are in the use of ordinal types.
// Such a plan is only for [Plan.Check], which returns a counterexample or a [*BrokenTokensError].
func (t *Target) AllowBrokenTokens() { t.allowsBrokenTokens.Store(true) }

// PlainVariants returns a user's model with each of its ordinal types as a plain range, and then with all.
func (t *Target) PlainVariants() (variants []*Target) {
	if t.Entry != nil || t.Err() != nil {
		return nil
	}
	var names []string
	for _, item := range t.Peek().Items {
		if d, ok := item.(*syntax.TypeDecl); ok && d.Ordinal && !slices.Contains(t.plainTypes, d.Name) {
			names = append(names, d.Name)
			variants = append(variants, t.withPlain(d.Name))
		}
	}
	if len(names) > 1 {
		variants = append(variants, t.withPlain(names...))
	}
	return variants
}

// withPlain returns the target with further types as plain ranges. It shares the parsed model, but no result.
func (t *Target) withPlain(names ...string) *Target {
	plain := t.withModel(t.Peek())
	plain.plainTypes = slices.Compact(slices.Sorted(slices.Values(slices.Concat(t.plainTypes, names))))
	plain.tokenError = cmp.Or(t.tokenError, errors.New("the model breaks the rules of an ordinal type"))
	return plain
}

// plainDecls returns the declarations of the target's plain types in a copy of its model.
func (t *Target) plainDecls(m *murphi.Model) (decls []*syntax.TypeDecl) {
	for _, item := range m.Items {
		if d, ok := item.(*syntax.TypeDecl); ok && slices.Contains(t.plainTypes, d.Name) {
			decls = append(decls, d)
		}
	}
	return decls
}

// planWithPlainTokens plans a request whose model is invalid, if plain tokens make it valid and the
// target allows that. Otherwise it returns the model's error.
func (t *Target) planWithPlainTokens(req Request, invalid error) (*Plan, error) {
	if !t.allowsBrokenTokens.Load() {
		return nil, invalid
	}
	for _, plain := range t.PlainVariants() {
		plain.tokenError = invalid
		plain.tokenFault = tokenFaultOf(invalid)
		if p, err := plain.Plan(req); !errors.As(err, new(*ModelError)) {
			return p, err
		}
	}
	return nil, invalid
}

// plainAfter returns the plan with plain tokens if a search has failed because the model issues a token
// below a live one, and otherwise nil.
func (p *Plan) plainAfter(failed error) *Plan {
	spec, ok := errors.AsType[*checker.SpecError](failed)
	searchedAlready := errors.As(failed, new(*BrokenTokensError))
	if !ok || searchedAlready || spec.Failure.Kind != murphi.MintBelowLive || p.Target.Entry != nil {
		return nil
	}
	name := ordinalAt(p.Model, spec.Failure.At)
	if name == "" {
		return nil
	}
	plain, err := p.withPlain(name)
	if err != nil {
		return nil
	}
	plain.Target.tokenError = cmp.Or(p.Target.tokenError, failed)
	plain.Target.tokenFault = tokenFaultOf(plain.Target.tokenError)
	return plain
}

// withPlain plans p's request with further types as plain ranges.
func (p *Plan) withPlain(names ...string) (*Plan, error) {
	plain, err := p.Target.withPlain(names...).Plan(p.current())
	if err == nil {
		plain.asked = p.asked
	}
	return plain, err
}

// ordinalAt names the type of the token that an expression of a checked model issues, or returns "".
func ordinalAt(m *murphi.Model, at syntax.Span) (name string) {
	visit := func(node syntax.Node) {
		if sum, ok := node.(*syntax.Binary); ok && sum.Span == at && sum.Of().Ordinal {
			name = sum.Of().Decl.Name
		}
	}
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) { syntax.Inspect(r.Body, visit) })
	for _, f := range m.Funcs {
		syntax.Inspect(f.Body, visit)
	}
	return name
}

// runWithPlainTokens is the only search of a plan with plain tokens. Its result is UNSAFE, and nothing holds in it.
func (s search) runWithPlainTokens(ctx context.Context) (*checker.Result, error) {
	p := s.plan
	budget := int64(plainStates)
	if p.Request.Timed {
		budget = plainZones
	}
	// A lesser violation, or one that does not count, must not end the search.
	limits := Limits{Headline: true, MaxStates: cmp.Or(s.MaxStates, budget), MaxDepth: s.MaxDepth, Timeout: s.Timeout}
	limits.Workers, limits.Memory, limits.InMemory = s.Workers, s.Memory, s.InMemory

	safety := *p
	safety.Request.Prove = false
	safety.fairness = nil
	res, err := safety.search(verdict.Settings{Limits: limits, Task: "plain tokens"}).runOnCheapestProgram(ctx)
	if err != nil {
		return nil, err
	}

	violated := false
	for i, q := range res.Properties {
		if q.Decision == checker.Violated && p.Trusts(&q) {
			violated = true
		} else {
			res.Properties[i] = checker.PropertyResult{Name: q.Name, Kind: q.Kind, Decision: checker.Undecided}
		}
	}
	if !violated {
		return nil, p.brokenTokens(res.Limit)
	}
	res.PlainTypes = p.Target.plainTypes
	res.PlainCause = p.Target.tokenFault.place
	res.PlainCounter = p.Target.tokenFault.counter
	if report.Reproducible(res) {
		res.Limit = &checker.Limit{Kind: checker.LimitTokens, Value: strings.Join(res.PlainTypes, ", "), Depth: -1}
	}
	return res, nil
}

// brokenTokens returns the error of a search with plain tokens that has found nothing. limit may be nil.
func (p *Plan) brokenTokens(limit *checker.Limit) error {
	err := &BrokenTokensError{p.Target.tokenError}
	if limit == nil || limit.Kind == checker.LimitBudget { // that follows a violation which does not count
		return err
	}
	return &unfinishedError{err, limit}
}

// Trusts reports whether the outcome of a run, a violation or nil, is also that of the user's model. With
// plain tokens, that takes a violated invariant, and a run that owes nothing to the bound of their range.
func (p *Plan) Trusts(violation *checker.PropertyResult) bool {
	if p.Target.plainTypes == nil {
		return true
	}
	if violation == nil || violation.Kind != property.Invariant {
		return false
	}

	tops := map[string]int64{}
	for _, d := range p.Target.plainDecls(p.Model) {
		tops[d.Name] = d.Type.Hi
	}
	isTop := func(v checker.Var) bool {
		top, isToken := tops[v.Type.Name]
		return isToken && v.Val().Int >= top
	}
	reachesTop := func(step checker.Step) bool { return slices.ContainsFunc(step.State.Vars, isTop) }
	staysBelow := !slices.ContainsFunc(violation.Trace.Start.Vars, isTop) && !slices.ContainsFunc(violation.Trace.Steps, reachesTop)
	return staysBelow && p.recursWithHigherBound(violation)
}

// recursWithHigherBound replays a violation with twice the range. A token can stop or wrap short of the
// top, as with `if v + 2 <= TOP`.
func (p *Plan) recursWithHigherBound(violation *checker.PropertyResult) bool {
	wider, err := p.with(subject.Change{Extend: p.Target.doubleBounds})
	if err != nil { // the model allows no other bound
		return true
	}
	judge := wider.NewJudge()
	_, err = judge.Again(judge.Row(violation.Name), violation.Trace, wider.Settings.Delay)
	return err == nil
}

// doubleBounds doubles the constants that bound the target's plain types in a copy of its model.
func (t *Target) doubleBounds(m *murphi.Model) error {
	var bounds []string
	for _, d := range t.plainDecls(m) {
		if declared, isRange := d.Expr.(*syntax.RangeExpr); isRange {
			bounds = append(bounds, syntax.PrintExpr(declared.Hi))
		}
	}
	for _, item := range m.Items {
		if d, ok := item.(*syntax.ConstDecl); ok && slices.Contains(bounds, d.Name) {
			if top, isNumber := d.Value.(*syntax.Int); isNumber {
				d.Value = &syntax.Int{Span: top.Span, Value: 2 * top.Value}
			}
		}
	}
	return nil
}

// completePlain is [Plan.Complete] for a result with plain tokens. A repair counts only if the model keeps
// the rules of its ordinals with it.
func (p *Plan) completePlain(ctx context.Context, r *report.Report, d Details) error {
	if d.Branches {
		if err := p.AddBranches(r); err != nil {
			return err
		}
	}
	asked := p.Request.AnyClients
	p = p.exactPlan(r.Result)
	if !d.Repairs || p.Target.resized {
		return nil
	}

	ctx, cancel := WithTimeout(ctx, p.Request.Timeout)
	defer cancel()
	plain := p.searcher(r.Result)
	if err := addCause(ctx, plain.subject(), r); err != nil {
		return err
	}

	if p.Target.plainTypes == nil {
		if _, err := addExposure(probe.WithBudget(ctx, adviceWork), p.subject(), r); err != nil {
			return err
		}
		p.noteAdviceSize(r.Exposure, asked)
		adviceBuilder{p, r, d}.addFollowUps()
	}
	return adviceBuilder{plain, r, d}.addSecondFlaw(ctx, p, repair.New(p.subject(), r.Violation(), repair.Quick))
}

// A tokenFault says where a model breaks the rules of an ordinal type.
type tokenFault struct {
	place   string // such as "lock.murphi:12", or ""
	counter string // that this line lowers, or ""
}

// tokenFaultOf locates an error in a model.
func tokenFaultOf(err error) (fault tokenFault) {
	var at syntax.Pos
	if spec, ok := errors.AsType[*checker.SpecError](err); ok {
		at = spec.Place()
		fault.counter = spec.Failure.Counter
	} else if invalid, ok := errors.AsType[*ModelError](err); ok {
		first := slices.IndexFunc(invalid.Diagnostics, func(d syntax.Diagnostic) bool { return d.Severity == syntax.Error })
		at = invalid.Diagnostics[first].Span.Start
	}
	fault.place = report.Place{File: at.File, Line: at.Line}.String()
	return fault
}

// plainNote says why a result with plain tokens decides so little.
func plainNote(res *checker.Result) string {
	cause := res.PlainCause + " does not use " + phrase.And(res.PlainTypes) + " as a token that always rises."
	if res.PlainCounter != "" {
		cause = res.PlainCause + " lowers " + res.PlainCounter + ", which must always rise."
	}
	return cause + " lockcheck can then find a bug, but cannot rule out others."
}
