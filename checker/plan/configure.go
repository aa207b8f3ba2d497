package plan

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"

	"lockcheck/checker/engine"
	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Prepare applies the model's default timing and the number of clients, validates the request and reads
// its files. It returns the target that suits that many clients.
func (t *Target) Prepare(req request.Request) (*Target, request.Request, error) {
	t.applyDefaultTiming(&req)
	t.liftClients(&req)
	t = t.namingAtLeast(t.requestedClients(&req))
	if err := request.Validate(&req); err != nil {
		return t, req, err
	}
	req, err := t.Read(req)
	return t, req, err
}

// Plan applies a request to the target. It runs no search, so it leaves any doubts about the config files
// in the request's Unsettled, and such a plan gets no verdict. A user's request goes through verdict.Plan.
// Its error is a [*request.RequestError] or a [*request.ModelError].
func (t *Target) Plan(req request.Request) (*Plan, error) {
	t, req, err := t.Prepare(req)
	if err != nil {
		return nil, err
	}
	return t.planPrepared(req)
}

// planPrepared plans a request whose files are read.
func (t *Target) planPrepared(req request.Request) (*Plan, error) {
	p, err := t.planAsMeant(req)
	switch {
	case errors.As(err, new(*request.ModelError)):
		return t.planWithPlainTokens(req, err)
	case errors.As(err, new(*request.RequestError)):
		return nil, WithSources(err, req.Sources)
	case err != nil:
		return nil, WithSources(t.mentionAnyClients(t.blame(req, err)), req.Sources)
	}
	if err := p.requireClients(); err != nil {
		return nil, err
	}
	return p, nil
}

// planAsMeant configures a plan for a user's resolved request, together with what follows from its
// settings. Derived checks inherit the outcome, and imply nothing themselves.
func (t *Target) planAsMeant(req request.Request) (*Plan, error) {
	configure := func(req request.Request) (*Plan, error) {
		p := t.blankPlan(req)
		return p, p.configure(Change{}, nil)
	}

	req, implied := resolve.WithFeatures(t.lock(), req)
	var used []string
	p, firstErr := configure(req)
	for err := firstErr; err != nil; {
		var flag string
		req, flag = resolve.FollowLease(t.lock(), req, err)
		if flag == "" {
			return nil, firstErr
		}
		used = append(used, flag)
		p, err = configure(req)
	}
	p.Used = append(p.Used, used...) // the check would differ without them, so they are not ignored
	p.Request.Origins = resolve.NoteFixedIntervals(t.lock(), &p.Config)
	for _, x := range implied {
		p.noteUse(x)
	}
	return p, nil
}

// planWithPlainTokens plans a request whose model is invalid, if plain tokens make it valid and the
// target allows that. Otherwise it returns the model's error.
func (t *Target) planWithPlainTokens(req request.Request, invalid error) (*Plan, error) {
	if !t.allowsBrokenTokens.Load() {
		return nil, invalid
	}
	for _, plain := range t.PlainVariants() {
		plain.tokenError = invalid
		plain.tokenFault = tokenFaultOf(invalid)
		if p, err := plain.Plan(req); !errors.As(err, new(*request.ModelError)) {
			return p, err
		}
	}
	return nil, invalid
}

// newPlan makes a plan that has no relatives. Of the change, only the task and the edits of the model count.
func (t *Target) newPlan(req request.Request, c Change) (*Plan, error) {
	p := t.blankPlan(req)
	p.label = c.Task
	if err := p.configure(c, nil); err != nil {
		return nil, err
	}
	return p, nil
}

// blankPlan returns a plan for [Plan.configure] that has no relatives.
func (t *Target) blankPlan(req request.Request) *Plan {
	return &Plan{Config: subject.Config{Request: req}, Target: t, Cache: &t.answers, relatives: new(relatives)}
}

// configure is the stage Plan. It fills in a plan from its target and request, by the three steps
// of package resolve. parent is as for [Plan.findModel].
func (p *Plan) configure(c Change, parent *family) error {
	t, req := p.Target, &p.Request
	if err := t.Err(); err != nil {
		return err
	}
	p.Model = t.Peek()
	p.Memo = new(sync.Map)
	if c.Extend != nil {
		p.Model = p.Model.Clone()
		if err := c.Extend(p.Model); err != nil {
			return err
		}
	}
	p.Ranks, p.Symmetry = !req.NoRanks, !req.NoSymmetry
	lock := t.lock()
	meaning, err := resolve.Request(lock, p.Model, req)
	if err != nil {
		return err
	}
	meaning.Describe(&p.Config, lock)
	p.Typed, p.recipe = meaning.Typed, meaning.Recipe
	if err := p.findModel(parent, c.Edit); err != nil {
		return err
	}
	if why := subject.Refusal(p.Model); why != "" {
		return fmt.Errorf("%s: %s", t.Name, phrase.OneLine(why))
	}
	p.Deadlock = resolve.Deadlock(p.Model, req)
	if req.Cover != "" {
		return p.selectCover()
	}
	return p.selectProperties()
}

// selectCover makes the requested cover the only property. It edits the plan's model.
func (p *Plan) selectCover() error {
	name, err := resolve.Cover(p.Target.lock(), p.Model, p.Request.Cover)
	if err != nil {
		return err
	}
	p.Request.Cover, p.Properties = name, []string{name}
	return nil
}

// selectProperties sets the properties that the plan checks, and those that it skips.
func (p *Plan) selectProperties() error {
	selection, err := resolve.Select(p.Target.lock(), &p.Request, p.recipe, p.built(), p.Deadlock)
	if err != nil {
		return err
	}
	p.Properties, p.Skipped, p.implicit = selection.Properties, selection.Skipped, selection.Implicit
	return p.selectLeadsTo(selection.Named)
}

// selectLeadsTo sets p.fairness, or records what is skipped. named are the
// properties that the request names.
func (p *Plan) selectLeadsTo(named []string) error {
	declared, names := subject.Triggers(p.Model), subject.LeadsToNames(p.Model)
	invalid := func(why string) error { return &request.RequestError{Flag: "fair", Err: errors.New("--fair: " + why)} }
	switch {
	case !p.Request.Fair:
		for _, r := range declared {
			p.Skipped = append(p.Skipped, report.Skipped{Name: r.Title, Reason: "needs check --fair"})
		}
		return nil
	case names == nil:
		return invalid(p.Target.Name + " has neither a leads-to property nor an observe function believes(c); see docs/reference/language.md")
	case len(declared) == 0 && cmp.Or(p.Settings.Params["rounds"], "0") != "0":
		return invalid(subject.StarvationFreedom + " is about clients that keep requesting the lock; use --rounds 0")
	}
	req := p.Request
	req.Fair, req.NoSymmetry, req.Properties, req.Outage, req.OutageKind, req.MaxFailover = false, true, nil, "", "", ""
	q, err := p.Target.newPlan(req, Change{Task: "fairness", Edit: func(m *syntax.Model, _ *murphi.Settings) error {
		if len(declared) == 0 {
			m.Items = append(m.Items, subject.StarvationProperty(p.Model))
		}
		m.Items = subject.WithGoals(m.Items)
		return nil
	}})
	if err != nil {
		return err
	}
	q.Properties, p.fairness = []string{}, &fairness{plan: q}
	for i, r := range subject.Triggers(q.Model) {
		if len(p.Request.Properties) == 0 || request.AllProperties(&p.Request) || slices.Contains(named, names[i]) {
			p.fairness.claims = append(p.fairness.claims, engine.LeadsTo{Name: names[i], Trigger: r, Goal: q.Model.Properties[r.Index+1]})
		} else {
			p.Skipped = append(p.Skipped, report.Skipped{Name: names[i], Reason: "not requested"})
		}
	}
	if p.fairness.claims == nil {
		return invalid("--property selects no leads-to property; add --property " + names[0])
	}
	return nil
}

// noteUse records an implied feature. It keeps the warnings about ignored flags to those that the user
// gave: a setting is in use if its feature is.
func (p *Plan) noteUse(x resolve.Implication) {
	if relevance.Uses(&p.Config, x.Feature.Flag) {
		p.Used = append(p.Used, x.Flag)
	}
	p.Used = append(p.Used, x.Feature.Flag)
	p.features = append(p.features, report.ChangedSetting{Flag: x.Feature.Flag, Value: x.Feature.Value})
}

// requireClients refuses a requested property that so few clients cannot violate. It is not for
// derived checks, which may name all the default properties.
func (p *Plan) requireClients() error {
	flag := p.Target.FlagOf("clients")
	clients, err := strconv.Atoi(p.Settings.Params[flag])
	if err != nil || p.Request.Prove || p.Request.AnyClients != "" {
		return nil
	}
	for _, typed := range p.Request.Properties {
		for _, r := range p.Model.Properties {
			if r.Ann.MinClients > clients && r.Title == subject.Respell(typed, p.Properties) {
				return request.Invalid("property", typed, fmt.Errorf("%s: %s does not apply here: it needs --%s %d or more", p.Target.Name, r.Title, flag, r.Ann.MinClients))
			}
		}
	}
	return nil
}

// blame attributes err to the first setting whose removal fixes the request or,
// failing that, changes the error.
func (t *Target) blame(req request.Request, err error) *request.RequestError {
	type suspect struct {
		flag, value string
		remove      func(*request.Request)
	}
	suspects := []suspect{
		{"variant", req.Variant, func(r *request.Request) { r.Variant = "" }},
		{"faults", req.Faults, func(r *request.Request) { r.Faults = "" }},
		{"timing", "bounded", func(r *request.Request) { r.Timed = false }},
	}
	for _, flag := range slices.Sorted(maps.Keys(req.Params)) {
		suspects = append(suspects, suspect{flag, req.Params[flag], func(r *request.Request) { delete(r.Params, flag) }})
	}
	blamed := &request.RequestError{Err: err}
	for _, s := range suspects[:min(len(suspects), maxSuspects)] {
		without := req
		without.Params = maps.Clone(req.Params)
		s.remove(&without)
		_, other := t.newPlan(without, Change{})
		if other == nil {
			return request.Invalid(s.flag, s.value, err)
		}
		if blamed.Flag == "" && other.Error() != err.Error() {
			blamed.Flag, blamed.Value = s.flag, s.value
		}
	}
	return blamed
}

// maxSuspects bounds the work of blame, which configures the model for each.
const maxSuspects = 50
