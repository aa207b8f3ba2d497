package verify_test

import (
	"context"
	"fmt"
	"log"
	"time"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
)

func ExampleCheck() {
	r, err := verify.Check(context.Background(), "ttl", verify.Faults("pause=1"))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(r.Result.Verdict, r.Violation().Name)
	fmt.Println("repair:", r.Counterfactual.Flags)
	// Output:
	// unsafe no-stale-write
	// repair: --guard reject-lower
}

func ExampleTimed() {
	r, err := verify.Check(context.Background(), "ttl-watchdog", verify.Timed(),
		verify.Faults("pause=1"), verify.Param("max-pause", 12*time.Second))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(r.Result.Verdict, "below a pause of", r.Margin.FirstUnsafe)
	// Output: safe below a pause of 20s
}

func ExamplePlan_Threshold() {
	target, err := plan.Open("ttl-watchdog")
	if err != nil {
		log.Fatal(err)
	}
	plan, err := verdict.Plan(target, request.Request{Timed: true, Faults: "pause=1", Params: map[string]string{"max-pause": "12s"}})
	if err != nil {
		log.Fatal(err)
	}
	t, err := advice.Threshold(context.Background(), plan, advice.Range{Flag: "renew", Step: "1s"})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("renew at least every", t.LastSafe)
	// Output: renew at least every 17s
}
