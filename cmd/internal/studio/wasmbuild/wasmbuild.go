// Package wasmbuild compiles the studio's engine to WebAssembly with the go command.
package wasmbuild

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// The files that [Build] returns.
const (
	Module = "checker.wasm.gz"
	Loader = "wasm_exec.js" // must come from the Go release that built the module
)

const mainPackage = "lockcheck/cmd/internal/studio/wasm"

// ErrNoSource means that the go command is missing or cannot find lockcheck's source.
var ErrNoSource = errors.New("cannot find Go and the source of lockcheck")

// Build compiles the engine and returns its files by name. dir is any directory in
// a clone of lockcheck, or in a module that requires it.
func Build(dir string) (map[string][]byte, error) {
	if _, err := goCommand(dir, "list", mainPackage); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoSource, err)
	}
	temp, err := os.MkdirTemp("", "lockcheck-wasm-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(temp) }()
	file := filepath.Join(temp, "checker.wasm")
	if _, err := goCommand(dir, "build", "-trimpath", "-o", file, mainPackage); err != nil {
		return nil, err
	}
	module, err := compress(file)
	if err != nil {
		return nil, err
	}
	root, err := goCommand(dir, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	loader, err := os.ReadFile(filepath.Join(root, "lib", "wasm", Loader))
	return map[string][]byte{Module: module, Loader: loader}, err
}

// goCommand runs go for the js/wasm target and returns its output.
func goCommand(dir string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	cmd.Env = append(cmd.Environ(), "GOOS=js", "GOARCH=wasm")
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSpace(string(output)), nil
}

func compress(file string) ([]byte, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	var compressed bytes.Buffer
	w := gzip.NewWriter(&compressed)
	if _, err := w.Write(data); err != nil {
		return nil, err
	}
	err = w.Close()
	return compressed.Bytes(), err
}
