//go:build ignore

// This program writes the WebAssembly engine into the folder web, which package
// studio embeds. `go generate ./cmd/internal/studio` runs it.
package main

import (
	"log"
	"os"
	"path/filepath"

	"lockcheck/cmd/internal/studio/wasmbuild"
)

func main() {
	log.SetFlags(0)
	files, err := wasmbuild.Build(".")
	if err != nil {
		log.Fatal(err)
	}
	for name, data := range files {
		if err := os.WriteFile(filepath.Join("web", name), data, 0o666); err != nil {
			log.Fatal(err)
		}
	}
}
