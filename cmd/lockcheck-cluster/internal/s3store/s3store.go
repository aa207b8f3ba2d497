// Package s3store keeps a run directory on S3 or a compatible server.
package s3store

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/aws/retry"
	awshttp "github.com/aws/aws-sdk-go-v2/aws/transport/http"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/s3"
	"github.com/aws/smithy-go"
	"github.com/aws/smithy-go/logging"
	"github.com/spf13/pflag"

	"lockcheck/cmd/internal/distributed/rundir"
)

const scheme, defaultRegion = "s3://", "us-east-1"

// requestTimeout keeps a dead connection from blocking a task whose heartbeats
// still arrive. Files are a few megabytes at most.
const requestTimeout = time.Minute

// Config holds the settings that the AWS SDK does not find by itself.
type Config struct {
	Endpoint  string
	PathStyle bool
}

// AddFlags declares the flags of c.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Endpoint, "s3-endpoint", "", "`URL` of an S3-compatible server (default: $AWS_ENDPOINT_URL_S3, or AWS)")
	f.BoolVar(&c.PathStyle, "s3-path-style", true, "with a custom endpoint, put the bucket in the path, not in the host name")
}

// Store implements [rundir.Store].
type Store struct{ client *s3.Client }

// Open returns the store that holds a URL.
func (c Config) Open(ctx context.Context, location string) (*Store, error) {
	if !strings.HasPrefix(location, scheme) {
		return nil, fmt.Errorf("%s: want a path or an s3:// URL", location)
	}
	if c.Endpoint != "" && !isHTTPURL(c.Endpoint) {
		return nil, fmt.Errorf("--s3-endpoint %s: want an http:// or https:// URL", c.Endpoint)
	}
	httpClient := awshttp.NewBuildableClient().WithTimeout(requestTimeout).
		WithTransportOptions(func(t *http.Transport) { t.MaxIdleConnsPerHost = t.MaxIdleConns })
	cfg, err := config.LoadDefaultConfig(ctx, config.WithHTTPClient(httpClient), config.WithLogger(logging.Nop{}), config.WithDefaultRegion(defaultRegion))
	if err != nil {
		return nil, fmt.Errorf("invalid AWS configuration: %w", err)
	}
	if _, err := cfg.Credentials.Retrieve(ctx); err != nil {
		return nil, fmt.Errorf("no credentials for %s; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE (%w)", location, rootCause(err))
	}
	return &Store{s3.NewFromConfig(cfg, func(o *s3.Options) {
		if c.Endpoint != "" {
			o.BaseEndpoint = &c.Endpoint
		}
		o.UsePathStyle = c.PathStyle && o.BaseEndpoint != nil
		o.Retryer = throttleRetryer{o.Retryer}
		// Files carry their own checksums, and not every server supports the SDK's.
		o.RequestChecksumCalculation = aws.RequestChecksumCalculationWhenRequired
		o.ResponseChecksumValidation = aws.ResponseChecksumValidationWhenRequired
	})}, nil
}

// throttleRetryer also retries status 429, which some compatible servers send where
// S3 sends 503.
type throttleRetryer struct{ aws.Retryer }

func (r throttleRetryer) IsErrorRetryable(err error) bool {
	return isThrottled(err) || r.Retryer.IsErrorRetryable(err)
}

func isThrottled(err error) bool {
	e, ok := errors.AsType[*awshttp.ResponseError](err)
	return ok && e.HTTPStatusCode() == http.StatusTooManyRequests
}

func split(location string) (bucket, key *string) {
	b, k, _ := strings.Cut(strings.TrimPrefix(location, scheme), "/")
	return &b, &k
}

// Read implements [rundir.Store].
func (s *Store) Read(ctx context.Context, location string) ([]byte, error) {
	bucket, key := split(location)
	out, err := s.client.GetObject(ctx, &s3.GetObjectInput{Bucket: bucket, Key: key})
	if err != nil {
		return nil, translate(err)
	}
	var buf bytes.Buffer
	buf.Grow(int(aws.ToInt64(out.ContentLength)) + bytes.MinRead)
	_, err = buf.ReadFrom(out.Body)
	return buf.Bytes(), translate(cmp.Or(err, out.Body.Close()))
}

// Write implements [rundir.Store].
func (s *Store) Write(ctx context.Context, location string, data []byte) error {
	bucket, key := split(location)
	_, err := s.client.PutObject(ctx, &s3.PutObjectInput{Bucket: bucket, Key: key, Body: bytes.NewReader(data)})
	return translate(err)
}

// Remove implements [rundir.Store].
func (s *Store) Remove(ctx context.Context, location string) error {
	bucket, key := split(location)
	_, err := s.client.DeleteObject(ctx, &s3.DeleteObjectInput{Bucket: bucket, Key: key})
	if err = translate(err); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// List implements [rundir.Store].
func (s *Store) List(ctx context.Context, location string) (names []string, err error) {
	bucket, prefix := split(location + "/")
	pages := s3.NewListObjectsV2Paginator(s.client, &s3.ListObjectsV2Input{Bucket: bucket, Prefix: prefix, MaxKeys: aws.Int32(10)})
	for len(names) == 0 && pages.HasMorePages() { // a page may be empty although more follow
		page, err := pages.NextPage(ctx)
		if err != nil {
			return nil, translate(err)
		}
		for _, object := range page.Contents {
			if name := strings.TrimPrefix(aws.ToString(object.Key), *prefix); name != "" { // not a folder marker
				names = append(names, name)
			}
		}
	}
	return names, nil
}

// translate shortens an error of the SDK, and marks it if a retry may help.
func translate(err error) error {
	if err == nil {
		return nil
	}
	api, ok := errors.AsType[smithy.APIError](err)
	if !ok {
		if request, ok := errors.AsType[*url.Error](err); ok {
			err = request.Err
		}
		return fmt.Errorf("%w: %w", rundir.ErrUnavailable, err)
	}
	if api.ErrorCode() == "NoSuchKey" {
		return fs.ErrNotExist
	}
	text := strings.TrimRight(api.ErrorCode()+": "+api.ErrorMessage(), ".: ")
	if isThrottled(err) || retry.IsErrorRetryables(retry.DefaultRetryables).IsErrorRetryable(err).Bool() {
		return fmt.Errorf("%w: %s", rundir.ErrUnavailable, text)
	}
	if code := api.ErrorCode(); code == "PermanentRedirect" || code == "AuthorizationHeaderMalformed" {
		return fmt.Errorf("%s (%s)", regionAdvice(err), text)
	}
	return errors.New(text)
}

// regionAdvice explains the response to a request that went to the wrong region.
func regionAdvice(err error) string {
	if e, ok := errors.AsType[*awshttp.ResponseError](err); ok {
		if region := e.Response.Header.Get("X-Amz-Bucket-Region"); region != "" {
			return fmt.Sprintf("the bucket is in the region %s; set AWS_REGION=%[1]s", region)
		}
	}
	return "set AWS_REGION to the bucket's region; the default is " + defaultRegion
}

func rootCause(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}

func isHTTPURL(text string) bool {
	u, err := url.Parse(text)
	if err != nil || u.Host == "" {
		return false
	}
	return u.Scheme == "http" || u.Scheme == "https"
}
