package advice_test

import (
	"context"
	"fmt"
	"log"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

func ExampleThreshold() {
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
