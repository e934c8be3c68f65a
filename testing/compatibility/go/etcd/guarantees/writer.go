package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

const (
	plainKeys = 20

	// A store deletes a range in steps of 256 keys; a transaction has at most 128 operations.
	bulkTxns    = 3
	bulkTxnPuts = 100

	answeredWithin = 3 * time.Second
)

// commit is an acknowledged write that changed something.
type commit struct {
	revision int64
	puts     map[string]string
	deleted  []*mvccpb.KeyValue
}

// state is all keys at a revision.
type state struct {
	revision int64
	entries  []*mvccpb.KeyValue
}

// writer sends each request to any server, once: one that fails may have been applied or not.
type writer struct {
	servers servers
	random  *rand.Rand
	number  int

	serial   int
	commits  []commit
	states   []state
	failures int
}

func (w *writer) run(ctx context.Context) {
	for ctx.Err() == nil {
		var err error
		switch choice := w.random.IntN(100); {
		case choice < 50:
			err = w.put(w.plainKey(), 0)
		case choice < 62:
			err = w.delete(w.plainKey(), "")
		case choice < 90:
			err = w.mixedTxn()
		case choice < 95:
			err = w.leasedKeys()
		case choice < 97:
			err = w.bulk()
		default:
			err = w.read()
		}
		if err != nil {
			w.failures++
			time.Sleep(pause)
		}
	}
}

func (w *writer) kv() pb.KVClient { return pb.NewKVClient(w.servers.any(w.random)) }

func (w *writer) plainKey() string { return fmt.Sprintf("/w/plain/%02d", w.random.IntN(plainKeys)) }

func (w *writer) unique() string {
	w.serial++
	return fmt.Sprintf("%d-%d", w.number, w.serial)
}

func (w *writer) acknowledged(revision int64, puts map[string]string, deleted []*mvccpb.KeyValue) {
	if len(puts)+len(deleted) > 0 {
		w.commits = append(w.commits, commit{revision, puts, deleted})
	}
}

func (w *writer) put(key string, lease int64) error {
	ctx, cancel := context.WithTimeout(context.Background(), answeredWithin)
	defer cancel()
	value := w.unique()
	response, err := w.kv().Put(ctx, &pb.PutRequest{Key: []byte(key), Value: []byte(value), Lease: lease})
	if err == nil {
		w.acknowledged(response.Header.Revision, map[string]string{key: value}, nil)
	}
	return err
}

func (w *writer) delete(key, end string) error {
	ctx, cancel := context.WithTimeout(context.Background(), answeredWithin)
	defer cancel()
	response, err := w.kv().DeleteRange(ctx, &pb.DeleteRangeRequest{Key: []byte(key), RangeEnd: []byte(end), PrevKv: true})
	if err == nil {
		w.acknowledged(response.Header.Revision, nil, response.PrevKvs)
	}
	return err
}

func (w *writer) txn(put, deleted []string) error {
	ctx, cancel := context.WithTimeout(context.Background(), answeredWithin)
	defer cancel()
	request := &pb.TxnRequest{}
	puts := map[string]string{}
	for _, key := range put {
		puts[key] = w.unique()
		operation := &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: []byte(key), Value: []byte(puts[key])}}
		request.Success = append(request.Success, &pb.RequestOp{Request: operation})
	}
	for _, key := range deleted {
		operation := &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: []byte(key), PrevKv: true}}
		request.Success = append(request.Success, &pb.RequestOp{Request: operation})
	}
	response, err := w.kv().Txn(ctx, request)
	if err != nil {
		return err
	}
	var previous []*mvccpb.KeyValue
	for _, each := range response.Responses {
		previous = append(previous, each.GetResponseDeleteRange().GetPrevKvs()...)
	}
	w.acknowledged(response.Header.Revision, puts, previous)
	return nil
}

func (w *writer) mixedTxn() error {
	var keys []string
	for _, number := range w.random.Perm(plainKeys)[:5] {
		keys = append(keys, fmt.Sprintf("/w/plain/%02d", number))
	}
	return w.txn(keys[:3], keys[3:])
}

// leasedKeys puts keys with a lease that is revoked or left to expire.
func (w *writer) leasedKeys() error {
	ctx, cancel := context.WithTimeout(context.Background(), 2*answeredWithin)
	defer cancel()
	lease, err := pb.NewLeaseClient(w.servers.any(w.random)).LeaseGrant(ctx, &pb.LeaseGrantRequest{TTL: 2})
	if err != nil {
		return err
	}
	for range 3 {
		if err := w.put("/w/leased/"+w.unique(), lease.ID); err != nil {
			return err
		}
	}
	if w.random.IntN(2) == 0 {
		_, err = pb.NewLeaseClient(w.servers.any(w.random)).LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: lease.ID})
	}
	return err
}

// bulk fills a range and deletes it. Two writers share each range, so that puts meet deletions.
func (w *writer) bulk() error {
	keys := prefix(fmt.Sprintf("/w/bulk/%d", w.number/2))
	for txn := range bulkTxns {
		var put []string
		for i := range bulkTxnPuts {
			put = append(put, fmt.Sprintf("%s%d-%03d", keys.first, w.number, txn*bulkTxnPuts+i))
		}
		if err := w.txn(put, nil); err != nil {
			return err
		}
	}
	return w.delete(keys.first, keys.end)
}

func (w *writer) read() error {
	ctx, cancel := context.WithTimeout(context.Background(), answeredWithin)
	defer cancel()
	response, err := w.kv().Range(ctx, &pb.RangeRequest{Key: []byte(everything.first), RangeEnd: []byte(everything.end)})
	if err == nil {
		w.states = append(w.states, state{response.Header.Revision, response.Kvs})
	}
	return err
}

// finalState waits until every lease has expired and taken its keys along.
func (w *writer) finalState(ctx context.Context) (state, error) {
	for ; ctx.Err() == nil; time.Sleep(pause) {
		if w.read() != nil {
			continue
		}
		last, leased := w.states[len(w.states)-1], false
		for _, entry := range last.entries {
			leased = leased || entry.Lease != 0
		}
		if !leased {
			return last, nil
		}
	}
	return state{}, fmt.Errorf("no state without leased keys: %w", ctx.Err())
}
