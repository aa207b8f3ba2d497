// Package studio serves and exports the studio: the page in the folder web, and
// package engine, which the page calls over HTTP or runs as WebAssembly.
//
// The WebAssembly is not committed. `go generate` writes it into web, which is
// embedded. Without it the page uses the server, and [Export] builds it.
package studio

//go:generate go run generate.go

import (
	"context"
	"embed"
	"io/fs"
	"sync"

	"lockcheck/cmd/internal/studio/engine"
	"lockcheck/cmd/internal/studio/wasmbuild"
)

//go:embed web
var embedded embed.FS

// page is the folder web.
var page = func() fs.FS {
	sub, err := fs.Sub(embedded, "web")
	if err != nil {
		panic(err) // the name is right
	}
	return sub
}()

// wasmName is the route of the WebAssembly engine.
const wasmName = "checker.wasm"

// HasWASM reports whether this program has the engine as WebAssembly.
func HasWASM() bool {
	for _, name := range []string{wasmbuild.Module, wasmbuild.Loader} {
		if _, err := fs.Stat(page, name); err != nil {
			return false
		}
	}
	return true
}

// catalogName is the file with what the engine answers to `catalog`.
const catalogName = "catalog.json"

// catalog is that file.
var catalog = sync.OnceValue(func() []byte {
	text, _ := (&engine.Engine{}).Handle(context.Background(), engine.OpCatalog, nil, nil)
	return text
})

// about is studio.json: where the page can have its questions answered.
type about struct {
	Tool   string `json:"tool"`
	WASM   string `json:"wasm"` // the file with the engine, "" if there is none
	Server bool   `json:"server"`
}
