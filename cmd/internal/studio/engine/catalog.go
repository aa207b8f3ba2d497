package engine

import (
	"cmp"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// catalog is what the page needs to know. It is made once: the specs do not change.
var catalog = sync.OnceValues(makeCatalog)

func makeCatalog() (*Catalog, error) {
	starter, _ := fs.ReadFile(specs.ShortModels(), "starter/starter.murphi") // it is embedded
	c := &Catalog{Schema: Schema, Tool: plan.Tool, Presets: presets, Lessons: lessons, Starter: string(starter), MaxSource: maxSource}
	entries, err := specs.Entries()
	if err != nil {
		return nil, err
	}
	models := map[string]*syntax.Model{} // parsing dominates, so parse each spec once
	for _, e := range entries {
		if models[e.Spec] == nil {
			models[e.Spec] = plan.FromFS(specs.Files(), e.Spec).Peek()
			c.addProperties(models[e.Spec].Items)
			if _, err := fs.Stat(specs.ShortModels(), "textbook/"+e.Spec); err == nil {
				c.Textbook = append(c.Textbook, "textbook-"+specName(&e))
			}
		}
		c.Protocols = append(c.Protocols, protocolOf(models[e.Spec], &e))
	}
	return c, nil
}

// addProperties adds the invariants and liveness properties of a parsed spec.
func (c *Catalog) addProperties(items []syntax.Item) {
	for _, item := range items {
		switch r := item.(type) {
		case *syntax.Ruleset:
			c.addProperties(r.Items)
		case *syntax.Rule:
			known := slices.ContainsFunc(c.Properties, func(p Property) bool { return p.Name == r.Name })
			if r.Ann.Means != "" && r.Prop != syntax.Cover && !known {
				c.Properties = append(c.Properties, Property{Name: r.Name, Says: r.Ann.Means})
			}
		}
	}
}

// groups files parameters under a heading by the part that declares them.
var groups = map[string]string{"part/storage.murphi": "Storage", "part/work.murphi": "Tokens", "part/tokens.murphi": "Tokens"}

func specName(e *specs.Entry) string { return strings.TrimSuffix(e.Spec, path.Ext(e.Spec)) }

// protocolOf describes a catalogue entry whose spec is m.
func protocolOf(m *syntax.Model, e *specs.Entry) Protocol {
	p := Protocol{
		Name: e.Name, Title: e.Title, Family: e.Family, Spec: specName(e), Base: e.Base, Products: append([]string{}, e.Products...),
		Fixed: map[string]string{}, Params: []Param{}, Durations: []Param{}, Faults: []Fault{},
		Default: cmp.Or(e.Faults, "default"), EnabledFaults: defaultFaults(m, e), Properties: e.Properties,
		Lease: roles.DurationFlag(m, "lease"), Pause: roles.DurationFlag(m, "max-pause"),
		Unscripted: whyUnscripted(m, e),
	}
	p.Scripted = p.Unscripted == ""
	p.Timing = "any"
	if m.Head.TimedByDefault {
		p.Timing = "bounded"
	}
	if h := m.Head.Protocol; h != nil && p.Title == "" {
		p.Title = h.Title
	}
	for _, info := range murphi.Params(m) {
		q := Param{Flag: info.Flag, Help: info.Help, Kind: "number", Lo: info.Lo, Hi: info.Hi, Default: cmp.Or(e.Params[info.Flag], info.Default)}
		q.Group = cmp.Or(groups[info.Const.Start.File], "Protocol")
		if info.Values != nil {
			q.Kind, q.Values, q.Lo, q.Hi = "choice", info.Values, 0, 0
		}
		if fixed, ok := e.Fixed(info.Flag); ok {
			p.Fixed[info.Flag] = fixed
		}
		p.Params = append(p.Params, q)
	}
	t := &plan.Target{Name: e.Name, Entry: e}
	for _, d := range murphi.Durations(m) {
		q := Param{Flag: d.Flag, Help: d.Ann.Help, Kind: "time", Group: "Durations", Default: t.Default(d), ImpliesFeature: d.Ann.Implies.Flag != ""}
		if d.Dimension == murphi.Percentage {
			q.Kind = "rate"
		}
		p.Durations = append(p.Durations, q)
	}
	if lacksJobTime(m, e, p.Durations) {
		p.Durations = append(p.Durations, jobTime)
	}
	for _, kind := range m.FaultKinds() {
		p.Faults = append(p.Faults, faultOf(m, e.Backend, kind))
	}
	return p
}

// whyUnscripted says why the page plays no script on a lock, or returns "".
func whyUnscripted(m *syntax.Model, e *specs.Entry) string {
	switch {
	case !scriptable(m):
		return "this lock has no lease TTL for a pause to outlast"
	case e.Params["hits"] == "waiters":
		return "this model's faults strike only the clients that wait, and never the holder"
	}
	return ""
}

// jobTime is the flag that `lockcheck check` also takes for a model that does not declare it.
var jobTime = Param{Flag: request.JobTimeFlag, Help: "longest time from acquiring the lock to the last write", Kind: "time", Group: "Durations"}

// lacksJobTime reports whether a model takes a job time that is none of its own durations.
func lacksJobTime(m *syntax.Model, e *specs.Entry, own []Param) bool {
	option, _ := options.Of(m, *e).Find(request.JobTimeFlag)
	isDeclared := slices.ContainsFunc(own, func(d Param) bool { return d.Flag == option.Flag })
	return option.Flag == request.JobTimeFlag && !isDeclared
}

// defaultFaults spells out the faults that apply if a request names none.
func defaultFaults(m *syntax.Model, e *specs.Entry) string {
	list := cmp.Or(e.Faults, strings.Join(m.DefaultFaultKinds(), ","), "none")
	if list == "all" {
		return cmp.Or(strings.Join(m.FaultKinds(), ","), "none")
	}
	return list
}

// faultOf describes a kind of fault as the terminal does.
func faultOf(m *syntax.Model, backend, kind string) Fault {
	w := words.FaultOf(backend, kind)
	for _, own := range m.Head.FaultKinds {
		if own.Name == kind {
			w.What = cmp.Or(own.Help, w.What)
		}
	}
	return Fault{Kind: kind, Name: w.Name, Help: w.What}
}
