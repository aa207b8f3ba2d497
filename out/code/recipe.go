package code

import (
	"embed"
	"io/fs"
	"path"
)

// The go command ignores a directory that starts with _, so the recipes' libraries are no
// dependencies of this module. TestRecipes in cmd/lockcheck-live compiles and runs them.
//
//go:embed _recipes
var recipes embed.FS

// Recipe returns a short program that protects a job which reads and then writes. name is
// the field Recipe of a catalogue entry; found is false if no recipe has that name.
func Recipe(name string) (f File, found bool) {
	dir := "_recipes/" + name
	files, err := fs.ReadDir(recipes, dir)
	if err != nil {
		return File{}, false
	}
	f.Name = files[0].Name()
	text, err := recipes.ReadFile(path.Join(dir, f.Name))
	f.Media, f.Text = mediaOf(f.Name), string(text)
	return f, err == nil
}
