package main

import "fmt"

const (
	podsPrefix       = "/registry/pods/"
	podsOfDeployment = 50
	namespaces       = 1000
	// What Kubernetes makes the random parts of a name from.
	nameLetters = "bcdfghjklmnpqrstvwxz2456789"
	// No multiple of 3, so that consecutive numbers give different names with 27 letters.
	nameStride = 0x9e3779b1
)

// podKey is named like the pod of a deployment. Consecutive deployments are far apart in the order of the keys.
func podKey(number int) string {
	deployment := number / podsOfDeployment
	return fmt.Sprintf("%steam-%03d/service-%d-%s-%s", podsPrefix, deployment%namespaces, deployment/namespaces,
		letters(deployment, 10), letters(number, 5))
}

func letters(number, length int) string {
	text := make([]byte, length)
	rest := uint64(number) * nameStride
	for i := range text {
		text[i] = nameLetters[rest%uint64(len(nameLetters))]
		rest /= uint64(len(nameLetters))
	}
	return string(text)
}
