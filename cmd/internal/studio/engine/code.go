package engine

import (
	"cmp"
	"maps"
	"slices"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/cmd/internal/recipe"
	"lockcheck/model/murphi"
	"lockcheck/out/code"
	"lockcheck/specs"
)

const clientLanguage = "go"

// code returns the generated client and the recipe of a setup, as far as they exist in one language.
func (e *Engine) code(r *CodeRequest) (*Code, error) {
	if r.Setup.Source != "" {
		return nil, refuse("setup.source", "code is generated only for library protocols")
	}
	p, err := e.plan(withDurations(r.Setup))
	if err != nil {
		return nil, err
	}
	clientSetup := r.Setup
	if r.Fence {
		clientSetup.Params = withFencing(r.Setup.Params, p)
	}
	client, notes, err := e.client(clientSetup)
	if err != nil {
		return nil, err
	}

	entry := p.Target.Entry
	a := &Code{Languages: languagesOf(p, client != nil), Files: []CodeFile{}, Notes: []string{}, Warning: fatalFaults(p)}
	a.Language = chooseLanguage(p, a.Languages, r.Language)
	if a.Language == clientLanguage {
		a.Files = append(a.Files, client...)
		a.Notes = append(a.Notes, notes...)
	}

	// A version check and a fenced client do not notice each other's writes, so a substitute stands alone.
	choice, found := recipe.ForLock(p, a.Language)
	if !found || len(a.Files) > 0 && isSubstitute(p, choice) {
		return a, nil
	}
	a.Recipe = &Recipe{File: choice.File.Name, For: choice.Name, Warning: choice.Warning}
	at := len(a.Files)
	if isProduct(entry) { // a product's own client serves its users best
		at = 0
	}
	file := codeFile(choice.File, specs.RecipeParams(choice.Name)["guard"])
	file.IsGeneric = isGeneric(p, choice)
	a.Files = slices.Insert(a.Files, at, file)
	return a, nil
}

func isProduct(entry *specs.Entry) bool { return entry.Recipe == entry.Name || entry.Base != "" }

// isGeneric reports whether a recipe is the version check, which suits any lock, although the settings do not ask for it.
func isGeneric(p *plan.Plan, choice recipe.Choice) bool {
	isRequested := p.Settings.Params["guard"] == specs.RecipeParams(specs.VersionCheck)["guard"]
	return choice.Name == specs.VersionCheck && !isRequested
}

// isSubstitute reports whether a recipe is the version check only because the lock's own is in another language.
func isSubstitute(p *plan.Plan, choice recipe.Choice) bool {
	return isGeneric(p, choice) && p.Target.Entry.Recipe != specs.VersionCheck
}

// languagesOf lists the languages in which there is a recipe or a generated client.
func languagesOf(p *plan.Plan, hasClient bool) []Language {
	languages := []Language{}
	for _, name := range code.RecipeLanguages() {
		choice, hasRecipe := recipe.ForLock(p, name)
		if hasClient && name == clientLanguage {
			languages = append(languages, Language{Name: name})
		} else if hasRecipe {
			languages = append(languages, Language{Name: name, IsGeneric: isGeneric(p, choice)})
		}
	}
	return languages
}

// chooseLanguage returns the wanted language if there is code in it, and otherwise one with the lock's own code.
func chooseLanguage(p *plan.Plan, languages []Language, wanted string) string {
	if slices.ContainsFunc(languages, func(l Language) bool { return l.Name == wanted }) {
		return wanted
	}

	// A product opens on its recipe, and a protocol on the generated client.
	entry := p.Target.Entry
	if !isProduct(entry) && slices.Contains(languages, Language{Name: clientLanguage}) {
		return clientLanguage
	}
	for _, name := range append([]string{cmp.Or(entry.Language, clientLanguage)}, code.RecipeLanguages()...) {
		if choice, found := recipe.ForLock(p, name); found && !isSubstitute(p, choice) {
			return name
		}
	}
	return clientLanguage
}

// withDurations returns the check of a setup that uses the lock's durations, if it has any.
func withDurations(setup Setup) *CheckRequest {
	if t, err := setup.target(); err == nil && len(murphi.Durations(t.Peek())) == 0 {
		return &CheckRequest{Setup: setup, Timing: "any"}
	}
	return &CheckRequest{Setup: setup, Timing: "bounded"}
}

// withFencing returns parameters for a client that sends its token. Such a client fences its
// reads, so its sample job and its check command read too.
func withFencing(params map[string]string, p *plan.Plan) map[string]string {
	fenced := map[string]string{}
	maps.Copy(fenced, params)
	fenced["guard"] = "reject-lower"
	if workload := p.Settings.Params["workload"]; workload == "write" || workload == "rmw" {
		fenced["workload"], fenced["reads"] = "rmw", "fenced"
	}
	return fenced
}

// client generates the lock and the guard of a setup. If there is no such client, the notes say why.
func (e *Engine) client(setup Setup) (files []CodeFile, notes []string, err error) {
	req := withDurations(setup)
	p, err := e.plan(req)
	if err != nil {
		return nil, nil, err
	}
	q := code.Ask(p.Model, p.Settings)
	q.Name, q.Product, q.Backend = p.Target.Name, p.Target.Entry.Base != "", p.Target.Entry.Backend
	q.Check = "lockcheck check " + req.arguments()
	rendered, notes, err := code.Render(q)
	if err != nil {
		return nil, []string{"No client is generated for " + q.Name + ": " + err.Error() + "."}, nil
	}
	for _, f := range rendered {
		files = append(files, codeFile(f, q.Params["guard"]))
	}
	return files, notes, nil
}

func codeFile(f code.File, guard string) CodeFile {
	return CodeFile{File: File{Name: f.Name, Type: f.Media, Text: f.Text}, Heading: headingOf(guard)}
}

// headingOf says what code with a guard does to protect the data.
func headingOf(guard string) string {
	const neither = "Neither fencing nor a version check: "
	switch guard {
	case "none", "":
		return neither + "storage accepts every write"
	case "reject-lower", "reject-lower-or-equal", "token-owner", "token-sequence", "seal":
		return "Fencing: each write carries a token, and storage rejects a stale one"
	case "compare-version":
		return "A version check: a write succeeds only if the row is unchanged since it was read"
	case "in-store", "in-store-sequence":
		return neither + "each write checks the lock in the same transaction"
	case "same-session":
		return neither + "each write uses the session that holds the lock"
	}
	return neither + "storage uses the guard " + guard
}

// fatalFaults names the faults that need another lock, whatever the code does; "" if there are none.
func fatalFaults(p *plan.Plan) string {
	entry := p.Target.Entry
	var fatal []string
	for _, kind := range entry.Replacement.Faults {
		if !entry.Exempt(kind, p.Settings.Params) {
			fatal = append(fatal, words.FaultOf(entry.Backend, kind).Name)
		}
	}
	if fatal == nil {
		return ""
	}
	return "Even with fencing, " + phrase.Or(fatal) + " can lose data. Where that matters, " + entry.Replacement.Title + "."
}
