package cli

import (
	"fmt"
	"os"

	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
)

// initOptions are the flags of init.
type initOptions struct {
	request.Request // of a gate

	force  bool
	model  string
	from   string
	expect string // of a table
}

// usualSuite is the file that init writes unless another one is named.
const usualSuite = "lockcheck.yaml"

// create opens a new file, or returns nil for stdout.
func (o *initOptions) create(g *fileGuard, file string) (*pending, error) {
	if file == "-" {
		return nil, nil
	}
	if err := o.mayWrite(file); err != nil {
		return nil, err
	}
	return g.create(file)
}

func (o *initOptions) mayWrite(file string) error {
	if _, err := os.Lstat(file); err == nil && !o.force {
		return fmt.Errorf("%s already exists; --force overwrites it", phrase.Quote(file))
	}
	return nil
}

// writeStarter writes text and, unless it went to stdout, says what to run next.
func (a *app) writeStarter(to *pending, text, next string) error {
	err := a.deliverBytes(to, []byte(text))
	if err == nil && to != nil {
		_, err = fmt.Fprintln(a.env.Out, next)
	}
	return err
}
