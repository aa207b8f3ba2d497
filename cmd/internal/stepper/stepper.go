// Package stepper is the interactive session behind `lockcheck step`. It shows a
// state and its enabled steps, and takes the steps that the user names.
package stepper

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model/textfile"
)

// Options connect a session to its user.
type Options struct {
	Start  int // the start state, counted from 1
	In     io.Reader
	Out    io.Writer
	Prompt bool // prompt for commands instead of echoing them
	Colour bool
	// WriteFile replaces a file's contents with what write produces.
	WriteFile func(name string, write func(io.Writer) error) error
}

type session struct {
	Options
	plan *plan.Plan
	walk *replay.Walk

	redo     []replay.Step      // undone steps, the next one last
	enabled  []replay.Step      // in the order in which they were listed
	violated []replay.Violation // in the current state
	quit     bool
	err      error // ends the session
}

// Run executes commands until the input ends or the user quits. An invalid
// command is reported on opt.Out and does not end the session.
func Run(plan *plan.Plan, opt Options) error {
	walk, err := replay.NewWalk(plan, opt.Start)
	if err != nil {
		return err
	}
	s := &session{Options: opt, plan: plan, walk: walk}
	s.showStep()
	s.prompt()
	if s.err == nil {
		if err := readLines(opt.In, s.handle); err != nil {
			return err
		}
	}
	if s.Prompt && !s.quit {
		s.printf("\n")
	}
	return s.err
}

// handle executes one line and reports whether the session continues.
func (s *session) handle(line string) bool {
	if line = strings.TrimSpace(line); line != "" {
		if !s.Prompt {
			s.printf("> %s\n", line)
		}
		s.execute(line)
	}
	s.prompt()
	return !s.quit && s.err == nil
}

func (s *session) prompt() {
	if s.Prompt && !s.quit {
		s.printf("> ")
	}
}

// readLines passes each line to handle as soon as it arrives, until handle
// returns false.
func readLines(in io.Reader, handle func(string) bool) error {
	const name, maxScript = "standard input", 1 << 20
	buffered := bufio.NewReader(in)
	first, err := buffered.Peek(1)
	if err == io.EOF {
		return nil
	} else if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	lines := bufio.NewScanner(buffered)
	if first[0] >= 0xFE { // UTF-16 cannot be split at bytes, and nobody types it
		text, err := textfile.Read(buffered, name, maxScript)
		if err != nil {
			return err
		}
		lines = bufio.NewScanner(bytes.NewReader(text))
	}
	for lines.Scan() {
		for line := range strings.SplitSeq(strings.TrimPrefix(lines.Text(), "\uFEFF"), "\r") {
			if !handle(line) {
				return nil
			}
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return fmt.Errorf("%s: a line is longer than %d bytes", name, bufio.MaxScanTokenSize)
	}
	return lines.Err()
}
