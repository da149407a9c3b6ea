using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Tests.Fakes;

// What a runner does with its lease.
public sealed partial class FakeDeploymentStore
{
    public Task<Lease?> ClaimAsync(string owner, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<Lease?> ClaimOfClusterAsync(string owner, Guid clusterId, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<bool> RenewAsync(Lease lease, CancellationToken cancellationToken)
    {
        RenewedAt.Add(time.GetUtcNow());
        return OnRenew(cancellationToken);
    }

    public Task ReleaseAsync(Lease lease, CancellationToken cancellationToken)
    {
        Released = true;
        return Task.CompletedTask;
    }

    public Task BeginAsync(Lease lease, ClusterSpec spec, Guid? neededPackageId, CancellationToken cancellationToken)
    {
        Require(lease);
        clusters?.Clusters.Find(c => c.Id == lease.ClusterId)?.Begin(spec, neededPackageId);
        return Task.CompletedTask;
    }

    public Task ReachAsync(Lease lease, ClusterSpec spec, Guid? neededPackageId, CancellationToken cancellationToken)
    {
        Require(lease);
        Reached.Add((spec, neededPackageId));
        return Task.CompletedTask;
    }

    public Task CompleteAsync(Lease lease, ClusterSpec spec, CancellationToken cancellationToken)
    {
        Require(lease);
        Spec = spec;
        return Task.CompletedTask;
    }

    public Task SucceedAsync(Lease lease, ClusterSpec spec, Message? reason, CancellationToken cancellationToken)
    {
        Require(lease);
        (Outcome, Reason, Spec) = (DeploymentStatus.Succeeded, reason?.English, spec);
        return Task.CompletedTask;
    }

    public Task FinishAsync(Lease lease, DeploymentStatus status, Message? reason, CancellationToken cancellationToken)
    {
        Require(lease);
        (Outcome, Reason) = (status, reason?.English);
        return Task.CompletedTask;
    }

    public Task AddAttemptAsync(Lease lease, Attempt attempt, CancellationToken cancellationToken)
    {
        Require(lease);
        lock (_gate)
        {
            _attempts.Add(attempt.Id, Copy(attempt));
        }

        OnAttempt(attempt);
        return Task.CompletedTask;
    }

    public Task UpdateAttemptAsync(Lease lease, Attempt attempt, CancellationToken cancellationToken)
    {
        Require(lease);
        Put(Copy(attempt));
        OnAttempt(attempt);
        return Task.CompletedTask;
    }

    public Task<long> ReadLastSequenceAsync(Guid deploymentId, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult((long)_logs.GetValueOrDefault(deploymentId, []).Count);
        }
    }

    public Task AppendAsync(
        Lease lease,
        long first,
        IReadOnlyList<NewLogLine> lines,
        IReadOnlyList<StreamOffsets> offsets,
        CancellationToken cancellationToken
    )
    {
        Require(lease);
        OnAppend();
        lock (_gate)
        {
            Assert.Equal(_logs.GetValueOrDefault(lease.DeploymentId, []).Count + 1, first);
            Append(lease.DeploymentId, lines);
            foreach (var offset in offsets)
            {
                Offsets[offset.Unit] = offset;
            }
        }

        return Task.CompletedTask;
    }

    public Task<StreamOffsets> ReadOffsetsAsync(Guid deploymentId, string unit, CancellationToken cancellationToken) =>
        Task.FromResult(Offsets.GetValueOrDefault(unit) ?? new StreamOffsets(unit, 0, 0));

    private void Require(Lease lease)
    {
        if (lease.Token != Token)
        {
            throw new LeaseLostException(lease);
        }
    }
}
