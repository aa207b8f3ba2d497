package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/cmd/lockcheck-live/internal/render"
)

// reportFile is the value of a --report flag.
type reportFile struct {
	format render.Format
	path   string
}

const formatNames = "text, json, junit, svg or dot"

// parseReports checks, before a test takes its time, that each report can be written.
func parseReports(flags, command []string) ([]reportFile, error) {
	var files []reportFile
	for _, flag := range flags {
		name, path, _ := strings.Cut(flag, "=")
		format, known := render.Formats[name]
		if !known || path == "" {
			return nil, fmt.Errorf("--report %s: write FORMAT=FILE, where FORMAT is %s", flag, formatNames)
		}
		names := func(other string) bool { return sameFile(path, other) }
		file := reportFile{format, path}
		err := file.checkWritable()
		if slices.ContainsFunc(command, names) {
			err = errors.New("the command uses that file")
		} else if slices.ContainsFunc(files, func(f reportFile) bool { return names(f.path) }) {
			err = errors.New("another report goes to that file")
		}
		if err != nil {
			return nil, fmt.Errorf("--report %s: %w", flag, err)
		}
		files = append(files, file)
	}
	return files, nil
}

func sameFile(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	if errA == nil && errB == nil {
		return infoA.Mode().IsRegular() && os.SameFile(infoA, infoB)
	}
	absA, _ := filepath.Abs(a)
	absB, _ := filepath.Abs(b)
	return absA == absB
}

// checkWritable allows replacing nothing but an earlier report, because there is no
// telling which files the command imports or reads.
func (f reportFile) checkWritable() error {
	info, err := os.Stat(f.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		probe, err := os.CreateTemp(filepath.Dir(f.path), ".lockcheck-live-")
		if err != nil {
			return fmt.Errorf("cannot write in %s: %w", filepath.Dir(f.path), errors.Unwrap(err))
		}
		return errors.Join(probe.Close(), os.Remove(probe.Name()))
	case err != nil:
		return err
	case info.IsDir():
		return errors.New("that is a directory")
	case !info.Mode().IsRegular():
		return nil
	}
	file, err := os.OpenFile(f.path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	start, err := io.ReadAll(io.LimitReader(file, 64<<10))
	if err == nil && len(start) > 0 && !f.format.Own.Match(start) {
		err = errors.New("the file exists and is not an earlier report of this format; remove it or choose another name")
	}
	return err
}

func (f reportFile) write(r *render.Report) error {
	var text bytes.Buffer
	if err := f.format.Write(&text, r); err != nil {
		return err
	}
	return os.WriteFile(f.path, text.Bytes(), 0o666)
}
