package s3store

import (
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"lockcheck/cmd/internal/distributed/rundir"
)

// openMock returns a store on a local server, which makes that many attempts.
func openMock(t *testing.T, attempts string, serve http.HandlerFunc) *Store {
	for name, value := range map[string]string{
		"ACCESS_KEY_ID": "test", "SECRET_ACCESS_KEY": "test", "EC2_METADATA_DISABLED": "true",
		"PROFILE": "", "CONFIG_FILE": os.DevNull, "SHARED_CREDENTIALS_FILE": os.DevNull, "MAX_ATTEMPTS": attempts,
	} {
		t.Setenv("AWS_"+name, value)
	}
	server := httptest.NewServer(serve)
	t.Cleanup(server.Close)
	// With an IP address the SDK would choose path-style requests by itself.
	s, err := Config{strings.Replace(server.URL, "127.0.0.1", "localhost", 1), true}.Open(t.Context(), "s3://bucket")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func writeError(w http.ResponseWriter, status int, code string) {
	w.WriteHeader(status)
	_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code><Message>Reason.</Message></Error>", code)
}

func TestErrors(t *testing.T) {
	statuses := map[string]int{"NoSuchKey": 404, "NoSuchBucket": 404, "AccessDenied": 403, "StorageFull": 507, "SlowDown": 503, "TooManyRequests": 429}
	s := openMock(t, "1", func(w http.ResponseWriter, r *http.Request) {
		code := strings.TrimPrefix(r.URL.Path, "/bucket/")
		writeError(w, statuses[code], code)
	})
	for code := range statuses {
		_, err := s.Read(t.Context(), "s3://bucket/"+code)
		missing := errors.Is(err, fs.ErrNotExist)
		if missing != (code == "NoSuchKey") || errors.Is(err, rundir.ErrUnavailable) != (code == "SlowDown" || code == "TooManyRequests") ||
			!missing && !strings.HasSuffix(fmt.Sprint(err), code+": Reason") {
			t.Errorf("%s: %v", code, err)
		}
	}
}

func TestThrottledRequestIsRetried(t *testing.T) {
	var requests atomic.Int32
	s := openMock(t, "2", func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) == 1 {
			writeError(w, http.StatusTooManyRequests, "TooManyRequests")
		}
	})
	if err := s.Write(t.Context(), "s3://bucket/file", nil); err != nil || requests.Load() != 2 {
		t.Errorf("got %v after %d requests", err, requests.Load())
	}
}

func TestWrongRegionIsNamed(t *testing.T) {
	for region, want := range map[string]string{"eu-west-1": "set AWS_REGION=eu-west-1", "": "set AWS_REGION to the bucket's region"} {
		s := openMock(t, "1", func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("X-Amz-Bucket-Region", region)
			writeError(w, http.StatusMovedPermanently, "PermanentRedirect")
		})
		if _, err := s.Read(t.Context(), "s3://bucket/file"); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestListFollowsEmptyPages(t *testing.T) {
	const more = "<IsTruncated>true</IsTruncated><NextContinuationToken>%s</NextContinuationToken>"
	pages := map[string]string{
		"":       fmt.Sprintf(more, "second"),
		"second": fmt.Sprintf(more, "third") + "<Contents><Key>run/</Key></Contents>",
		"third":  "<Contents><Key>run/notes</Key></Contents>",
	}
	s := openMock(t, "1", func(w http.ResponseWriter, r *http.Request) {
		_, _ = fmt.Fprintf(w, "<ListBucketResult>%s</ListBucketResult>", pages[r.FormValue("continuation-token")])
	})
	if names, err := s.List(t.Context(), "s3://bucket/run"); err != nil || !slices.Equal(names, []string{"notes"}) {
		t.Errorf("got %q, %v", names, err)
	}
}
