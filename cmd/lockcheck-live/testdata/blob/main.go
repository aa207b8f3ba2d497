// Command blob is a lock with Azure's lease headers and a signed address, for lockcheck-live test.
// Its bug is that it relies on the lock for ever.
package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"log"
	"net/http"
	"os"
	"time"
)

var leaseID = rand.Text()

func call(action string) (status int) {
	address := "http://" + os.Getenv("LOCK_ADDR") + "/c/" + os.Getenv("LOCK_NAME") + "?comp=lease&sig=hunter2"
	request, err := http.NewRequest(http.MethodPut, address, http.NoBody)
	check(err)
	request.Header.Set("x-ms-lease-action", action)
	request.Header.Set("x-ms-lease-id", leaseID)
	response, err := http.DefaultClient.Do(request)
	check(err)
	check(response.Body.Close())
	return response.StatusCode
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	lines := bufio.NewScanner(os.Stdin)
	fmt.Println("ready")
	lines.Scan()
	for call("acquire") != http.StatusCreated {
		time.Sleep(100 * time.Millisecond)
	}
	fmt.Println("acquired")
	lines.Scan()
	call("release")
	fmt.Println("released")
}
