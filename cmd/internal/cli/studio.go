package cli

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/cmd/internal/studio"
	"lockcheck/cmd/internal/studio/engine"
)

// studioOptions are the flags of studio.
type studioOptions struct {
	listen string
	noOpen bool
	export string
}

func (a *app) studioCommand() *cobra.Command {
	o := &studioOptions{}
	cmd := &cobra.Command{
		Use:   "studio",
		Short: "Explore the race and check your own protocol in a browser",
		Long: "studio opens a page that shows the race with and without fencing, checks every\n" +
			"schedule as you change the settings, and has an editor for your own protocol.\n" +
			"Only this computer can reach it, unless --listen names another address; the URL\n" +
			"then contains a secret.\n\n" +
			"--export writes the page as static files for any web server, with the checker\n" +
			"as WebAssembly. Release packages include it; other builds compile it with Go\n" +
			"from the source of lockcheck.",
		Example: "  lockcheck studio\n" +
			"  lockcheck studio --no-open --listen 127.0.0.1:0\n" +
			"  lockcheck studio --export site",
		Args: noArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("export") {
				if cmd.Flags().Changed("listen") || o.noOpen {
					return errors.New("--export writes files and serves nothing; leave --listen and --no-open out")
				}
				return studio.Export(o.export, a.env.Err)
			}
			return a.runStudio(o, cmd.Flags().Changed("listen"))
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&o.listen, "listen", loopbackAddress(usualPort), "serve at `HOST:PORT`; port 0 picks a free port")
	f.BoolVar(&o.noOpen, "no-open", false, "do not start a browser")
	f.StringVar(&o.export, "export", "", "write the page into `DIR`, which must not exist, and exit")
	return cmd
}

// runStudio serves until Ctrl-C.
func (a *app) runStudio(o *studioOptions, chosen bool) error {
	l, err := a.listenForStudio(o.listen, chosen)
	if err != nil {
		return fmt.Errorf("--listen %s: %w", phrase.Quote(o.listen), listenReason(err))
	}
	// On this computer one core is left to the browser, so that the page stays awake
	// while the rest search.
	secret := ""
	if at, ok := l.Addr().(*net.TCPAddr); !ok || !at.IP.IsLoopback() {
		secret = rand.Text()
	} else if cores := runtime.GOMAXPROCS(0); cores > 1 {
		runtime.GOMAXPROCS(cores - 1)
	}
	// All that are answered at once share the memory.
	s := studio.NewServer(l.Addr(), secret, &engine.Engine{Memory: plan.DefaultMemory() / int64(studio.AtOnce()), Timeout: engine.SearchTimeout})
	server := &http.Server{
		Handler: s, ReadHeaderTimeout: 10 * time.Second, ReadTimeout: 30 * time.Second, IdleTimeout: 2 * time.Minute, MaxHeaderBytes: 16 << 10,
	}
	ctx, release := a.interruptible("closing the studio", func() {})
	defer release()
	urls := s.URLs()
	for i, url := range urls {
		if i == 0 || secret != "" {
			fmt.Fprintf(a.env.Out, "The studio is at %s\n", url)
		}
	}
	fmt.Fprintln(a.env.Err, "Press Ctrl-C to stop.")
	if a.env.Open != nil && !o.noOpen {
		if err := a.env.Open(urls[0]); err != nil {
			a.warn(fmt.Sprintf("cannot start a browser (%v); open the URL yourself", err))
		}
	}
	failed := make(chan error, 1)
	go func() { failed <- server.Serve(l) }()
	select {
	case err := <-failed:
		return err
	case <-ctx.Done():
	}
	end, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	_ = server.Shutdown(end) // who still waits for an answer is not waited for
	return server.Close()
}

// listenReason is the cause of an error of net, without the address that the
// message names already.
func listenReason(err error) error {
	var op *net.OpError
	if errors.As(err, &op) {
		err = op.Err
	}
	var address *net.AddrError
	if errors.As(err, &address) {
		return errors.New(address.Err)
	}
	var call *os.SyscallError
	if errors.As(err, &call) {
		return call.Err
	}
	return err
}
