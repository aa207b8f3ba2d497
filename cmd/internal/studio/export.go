package studio

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/cmd/internal/studio/wasmbuild"
)

// Export writes the studio into a new directory, as static files for any web server.
// It writes everything or nothing. If it has to build the engine, it says so on log.
func Export(dir string, log io.Writer) error {
	if _, err := os.Lstat(dir); err == nil {
		return fmt.Errorf("%s exists; name a new directory", phrase.Quote(dir))
	}
	temp, err := os.MkdirTemp(filepath.Dir(filepath.Clean(dir)), ".lockcheck-studio-*")
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", phrase.Quote(dir), within(err))
	}
	defer func() { _ = os.RemoveAll(temp) }()
	files := map[string][]byte{}
	if !HasWASM() {
		_, _ = fmt.Fprintln(log, "Building the WebAssembly engine, which this binary does not include.")
		if files, err = buildWASM(); err != nil {
			return err
		}
	}
	site := filepath.Join(temp, "site") // the mode of temp itself ignores the umask
	if err = writeSite(site, files); err == nil {
		err = os.Rename(site, dir)
	}
	if err != nil {
		return fmt.Errorf("cannot write %s: %w", phrase.Quote(dir), within(err))
	}
	return nil
}

// buildWASM compiles the engine from the source that this binary was built from or,
// if that is unknown or gone, from the module around the working directory.
func buildWASM() (map[string][]byte, error) {
	dirs := []string{"."}
	if _, file, _, _ := runtime.Caller(0); filepath.IsAbs(file) {
		dirs = []string{filepath.Dir(file), "."}
	}
	for _, dir := range dirs {
		if files, err := wasmbuild.Build(dir); !errors.Is(err, wasmbuild.ErrNoSource) {
			return files, err
		}
	}
	return nil, fmt.Errorf("%w; run --export in a clone, or use a release package", wasmbuild.ErrNoSource)
}

// writeSite writes the page, the given files and the server's generated routes.
func writeSite(dir string, files map[string][]byte) error {
	if err := os.CopyFS(dir, page); err != nil {
		return err
	}
	info, err := json.Marshal(about{Tool: plan.Tool, WASM: wasmName})
	if err != nil {
		return err
	}
	files["studio.json"], files[catalogName] = append(info, '\n'), catalog()
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o666); err != nil {
			return err
		}
	}
	// Few static servers set Content-Encoding, so the page decompresses the module.
	return os.Rename(filepath.Join(dir, wasmbuild.Module), filepath.Join(dir, wasmName))
}

// within is the cause within an error of the file system, which names a path that
// the user does not know.
func within(err error) error {
	var pe *fs.PathError
	var le *os.LinkError
	switch {
	case errors.As(err, &pe):
		return pe.Err
	case errors.As(err, &le):
		return le.Err
	}
	return err
}
