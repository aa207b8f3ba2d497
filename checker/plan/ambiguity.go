package plan

import (
	"fmt"
	"math/big"
	"regexp"
	"strings"
	"time"

	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// ImpliedFeatures returns the parameters that the request's settings have turned on, as --renew does
// --renewal. The lock that is checked then differs from the one that its name stands for.
func (p *Plan) ImpliedFeatures() []report.ChangedSetting { return p.features }

// Ambiguity says what the flags mean that the user may have misread, or returns "". timeout is as for
// [Plan.TimeoutWarning].
func (p *Plan) Ambiguity(timeout time.Duration) string {
	return strings.TrimSpace(p.TimeoutWarning(timeout) + " " + p.renewalWarning())
}

// renewalWarning names the product's option for a lease that is not renewed, if the request sets the
// lease by the model's own flag, which keeps the renewal. Otherwise it returns "".
func (p *Plan) renewalWarning() string {
	config := &p.Config
	usesProductsNames := len(p.Request.Origins) > 0
	if usesProductsNames || config.Given("renewal") || config.Given("renew") {
		return ""
	}
	for _, option := range p.Target.Facts().Options() {
		if option.Sets["renewal"] == "off" && config.Given(option.Flag) {
			flag := strings.ToLower(wordStart.ReplaceAllString(option.Name, "-$0"))
			return fmt.Sprintf("--%s keeps the watchdog. If you pass a %s, give --%s.", option.Flag, option.Name, flag)
		}
	}
	return ""
}

// wordStart matches the first letter of each further word of a name in camel case.
var wordStart = regexp.MustCompile(`\B[A-Z]`)

// TimeoutWarning says what a --timeout means if the user may have meant the lease, because the product
// has that name for it and the request sets none. Otherwise it returns "".
func (p *Plan) TimeoutWarning(timeout time.Duration) string {
	if timeout == 0 {
		return ""
	}
	flag := caveat.LeaseCalledTimeout(&p.Config)
	if flag == "" {
		return ""
	}

	warning := fmt.Sprintf("--timeout %s limits the search.", murphi.TimeSpan.Text(big.NewRat(int64(timeout), 1)))
	lease := caveat.Renewal(&p.Config)
	usesLease := p.Request.Timed || p.GivesDurations() || p.Request.HasRequirements()
	if lease == nil || !usesLease {
		return fmt.Sprintf("%s Set the lease with --%s.", warning, flag)
	}
	return fmt.Sprintf("%s The lease checked is %s; set yours with --%s.", warning, lease.Lease, flag)
}
