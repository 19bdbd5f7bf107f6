package envelope

// Failure is the answer to a request that has failed.
type Failure struct {
	Error   string `json:"error"`
	Status  string `json:"status"`            // The cause, for programs.
	Outcome string `json:"outcome,omitempty"` // Whether a broadcast may still be delivered.
}

// Client is the answer of POST /v1/clients.
type Client struct {
	Client string `json:"client"`
}

// Level is the request and the answer of /v1/log.
type Level struct {
	Level string `json:"level"`
}

// Founding is the answer of /v1/init.
type Founding struct {
	// AwaitsInit says that the process is a new founder, and has no permission to found its cluster.
	AwaitsInit bool `json:"awaitsInit"`
	// Problem says why the process is not ready. It is empty once it is.
	Problem string `json:"problem,omitempty"`
}
