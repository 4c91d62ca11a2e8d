// Run with: halab run -- go test -count=1 .
package failover

import (
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/colinmarc/hdfs/v2"
)

func TestDirectorySurvivesFailover(t *testing.T) {
	if os.Getenv("HALAB_DIR") == "" {
		t.Fatal("this test needs a lab: halab run -- go test -count=1 .")
	}
	client, err := hdfs.New("") // reads HADOOP_CONF_DIR
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if err := client.Mkdir("/before", 0o755); err != nil {
		t.Fatal(err)
	}

	if output, err := exec.Command("halab", "kill", "active").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}

	// The library tries each NameNode once per call, so the caller retries until the other one is active.
	deadline := time.Now().Add(time.Minute)
	for err = client.MkdirAll("/after", 0o755); err != nil; err = client.MkdirAll("/after", 0o755) {
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
		time.Sleep(200 * time.Millisecond)
	}
	if _, err := client.Stat("/before"); err != nil {
		t.Fatal(err)
	}
}
