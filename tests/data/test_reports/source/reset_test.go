package reset

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPasses(t *testing.T) {}

func TestPasswordReset(t *testing.T) {
	t.Cleanup(func() { t.Log("cleanup: connection refused") })
	require.Equal(t, 100, 90)
}

func TestListsNotes(t *testing.T) {
	_, err := net.Dial("tcp", "127.0.0.1:1")
	require.NoError(t, err)
}
