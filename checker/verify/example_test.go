package verify_test

import (
	"context"
	"fmt"
	"log"
	"time"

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
