package verify

import (
	"fmt"
	"math/big"
	"time"

	"lockcheck/checker/internal/advice/caveat"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
)

// ImpliedFeatures returns the parameters that the request's settings have turned on, as --renew does
// --renewal. The lock that is checked then differs from the one that its name stands for.
func (p *Plan) ImpliedFeatures() []report.ChangedSetting { return p.features }

// TimeoutWarning says what a --timeout means if the user may have meant the lease, because the product
// has that name for it and the request sets none. Otherwise it returns "".
func (p *Plan) TimeoutWarning(timeout time.Duration) string {
	if timeout == 0 {
		return ""
	}
	flag, _ := p.Target.Option("timeout")
	if flag == "" || p.config().Given(flag) {
		return ""
	}

	warning := fmt.Sprintf("--timeout %s limits the search.", murphi.TimeSpan.Text(big.NewRat(int64(timeout), 1)))
	lease := caveat.Renewal(p.config())
	usesLease := p.Request.Timed || p.givesDurations() || p.Request.HasRequirements()
	if lease == nil || !usesLease {
		return fmt.Sprintf("%s Set the lease with --%s.", warning, flag)
	}
	return fmt.Sprintf("%s The lease checked is %s; set yours with --%s.", warning, lease.Lease, flag)
}
