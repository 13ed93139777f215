// Command flux reconciles one Kustomization once, with the library of Flux's kustomize-controller. The controller itself is no
// module that can be imported.
//
//	kustomize build FOLDER | flux NAME INVENTORY
//
// It applies the manifests, prunes what only the file INVENTORY lists, and prints the changes and the health as JSON.
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"log"
	"os"
	"slices"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/normalize"
	"github.com/fluxcd/pkg/ssa/utils"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/config"
)

type report struct {
	Changed     []string `json:"changed"`
	Progressing []string `json:"progressing"`
	Failed      []string `json:"failed"`
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

// stale returns the objects of the inventory that are no longer wanted.
func stale(inventory string, wanted []*unstructured.Unstructured) []*unstructured.Unstructured {
	manifests, err := os.ReadFile(inventory)
	if !errors.Is(err, fs.ErrNotExist) {
		check(err)
	}
	isWanted := map[string]bool{}
	for _, object := range wanted {
		isWanted[utils.FmtUnstructured(object)] = true
	}
	return slices.DeleteFunc(must(utils.ReadObjects(bytes.NewReader(manifests))), func(object *unstructured.Unstructured) bool {
		return isWanted[utils.FmtUnstructured(object)]
	})
}

// health follows kstatus, except that Flux waits for a Job to complete.
func health(live *unstructured.Unstructured) status.Status {
	verdict := must(status.Compute(live)).Status
	_, isComplete, _ := unstructured.NestedString(live.Object, "status", "completionTime")
	if live.GetKind() == "Job" && verdict == status.CurrentStatus && !isComplete {
		return status.InProgressStatus
	}
	return verdict
}

func main() {
	ctx, name, inventory := context.Background(), os.Args[1], os.Args[2]
	kube := must(client.New(must(config.GetConfig()), client.Options{}))
	owner := ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"}
	manager := ssa.NewResourceManager(kube, polling.NewStatusPoller(kube, kube.RESTMapper(), polling.Options{}), owner)

	manifests := must(io.ReadAll(os.Stdin))
	objects := must(utils.ReadObjects(bytes.NewReader(manifests)))
	check(normalize.UnstructuredList(objects))
	manager.SetOwnerLabels(objects, name, "flux-system")
	applying := ssa.DefaultApplyOptions()
	applying.ForceSelector = map[string]string{owner.Group + "/force": "enabled"}
	applied := must(manager.ApplyAllStaged(ctx, objects, applying))

	pruning := ssa.DefaultDeleteOptions()
	pruning.Inclusions = manager.GetOwnerLabels(name, "flux-system")
	must(manager.DeleteAll(ctx, stale(inventory, objects), pruning))
	check(os.WriteFile(inventory, manifests, 0o600))

	var result report
	for _, entry := range applied.Entries {
		if entry.Action != ssa.UnchangedAction {
			result.Changed = append(result.Changed, entry.String())
		}
	}
	for _, object := range objects {
		check(kube.Get(ctx, client.ObjectKeyFromObject(object), object))
		switch health(object) {
		case status.CurrentStatus:
		case status.FailedStatus:
			result.Failed = append(result.Failed, utils.FmtUnstructured(object))
		default:
			result.Progressing = append(result.Progressing, utils.FmtUnstructured(object))
		}
	}
	check(json.NewEncoder(os.Stdout).Encode(result))
}
