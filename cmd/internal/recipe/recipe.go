// Package recipe chooses the recipe that the command code and the studio show, and says
// where it differs from what the user asked for.
package recipe

import (
	"cmp"
	"fmt"

	"lockcheck/checker/plan"
	"lockcheck/out/code"
	"lockcheck/specs"
)

// Choice is the recipe for a plan of a library protocol.
type Choice struct {
	Name    string // as in [specs.Entry.Recipe]
	File    code.File
	Warning string // how it differs from the request, or ""
}

// translations pairs the recipes that use the same token and SQL in different languages.
var translations = map[string]string{"curator": "kazoo", "kazoo": "curator"}

// versionChecks names the version check of each product whose database is not PostgreSQL.
var versionChecks = map[string]string{"mysql": "version-check-mysql"}

// fileOf returns a recipe in a language, and in the SQL of the product's database.
func fileOf(entry *specs.Entry, name, language string) (file code.File, found bool) {
	if name == specs.VersionCheck {
		name = cmp.Or(versionChecks[entry.Name], name)
	}
	return code.RecipeIn(name, language)
}

// ForLock returns the lock's own recipe, or the version check if that is the plan's guard or
// the only recipe in the language. An empty language means the product's. found is false if
// no recipe suits the lock.
func ForLock(p *plan.Plan, language string) (choice Choice, found bool) {
	entry := p.Target.Entry
	if entry.Recipe == "" {
		return Choice{}, false
	}
	if p.Settings.Params["guard"] == guardOf(specs.VersionCheck) {
		return VersionCheck(p, language), true
	}

	language = cmp.Or(language, entry.Language, "go")
	for _, name := range []string{entry.Recipe, translations[entry.Recipe]} {
		if file, found := fileOf(entry, name, language); found {
			choice = Choice{Name: name, File: file, Warning: difference(p, name)}
			if name == specs.VersionCheck && !entry.NoToken { // the lock's fix may have advised fencing
				choice.Warning = cmp.Or(choice.Warning, "this recipe checks a version, not a fencing token; every writer of the row must use it")
			}
			return choice, true
		}
	}

	// Neither recipe notices the other's writes, so workers in two languages would lose updates.
	choice = VersionCheck(p, language)
	choice.Warning = fmt.Sprintf("%s has no recipe in %s, so this is the version check (--guard %s); every writer of the row must use it",
		entry.Name, language, guardOf(specs.VersionCheck))
	return choice, true
}

// OwnSuits reports whether the lock has a recipe of its own, with the plan's guard and token.
func OwnSuits(p *plan.Plan) bool {
	choice, found := ForLock(p, "")
	return found && choice.Name == p.Target.Entry.Name && choice.Warning == ""
}

// VersionCheck returns the recipe that works under any lock. An empty language means the product's.
func VersionCheck(p *plan.Plan, language string) Choice {
	choice := Choice{Name: specs.VersionCheck}
	choice.File, _ = fileOf(p.Target.Entry, choice.Name, cmp.Or(language, p.Target.Entry.Language)) // it exists in every language

	// To ask for the version check is to replace a protocol's own guard, such as that of ttl-fencing.
	if givesGuard(p) {
		choice.Warning = difference(p, choice.Name)
	}
	return choice
}

// difference names the plan's guard or token if the recipe has another, and otherwise returns "".
func difference(p *plan.Plan, recipe string) string {
	for _, flag := range []string{"guard", "token"} {
		implemented := specs.RecipeParams(recipe)[flag]
		asked := p.Settings.Params[flag]
		if implemented == "" || asked == "" || asked == implemented {
			continue
		}

		// Most locks have no guard by default, and their recipe is there to add one.
		unguardedByDefault := flag == "guard" && asked == "none" && !givesGuard(p)
		if !unguardedByDefault {
			return fmt.Sprintf("the recipe implements --%s %s, not --%[1]s %[3]s", flag, implemented, asked)
		}
	}
	return ""
}

// givesGuard reports whether the user chose the plan's guard with a flag.
func givesGuard(p *plan.Plan) bool {
	return p.Request.Fencing || p.Request.NoFencing || p.Request.Params["guard"] != ""
}

func guardOf(recipe string) string { return specs.RecipeParams(recipe)["guard"] }
