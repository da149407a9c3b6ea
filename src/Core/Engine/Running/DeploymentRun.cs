using System.Collections.Concurrent;
using System.Collections.ObjectModel;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Engine;

/// <summary>The state of one deployment in the process that runs it.</summary>
internal sealed class DeploymentRun
{
    // A reason for waiting can quote two lines of a command, with 2000 characters each.
    private const int MaxActivityLength = 5000;

    private readonly ConcurrentDictionary<Guid, Attempt> _changedActivities = new();
    private readonly ConcurrentDictionary<(string Stage, Guid Host), Attempt> _lastAttempts = new();
    private readonly HashSet<Guid> _toRepeat = [];
    private readonly ConcurrentDictionary<string, TransferForecast> _forecasts = new();

    public required Lease Lease { get; init; }

    /// <summary>The input of the plan's last stages.</summary>
    public required PlanInput Input { get; init; }

    public IReadOnlyList<Stage> Stages { get; init; } = [];

    /// <summary>IDs of the attempts that had ended before this run.</summary>
    public HashSet<Guid> Earlier { get; init; } = [];

    public IReadOnlyList<string> Accepted { get; init; } = [];

    /// <summary>The inputs of stages that lead to a milestone, by their keys.</summary>
    public IReadOnlyDictionary<string, PlanInput> EarlierInputs { get; init; } = ReadOnlyDictionary<string, PlanInput>.Empty;

    /// <summary>IDs of the hosts that the plan adds to the cluster.</summary>
    public required IReadOnlySet<Guid> Joining { get; init; }

    public IReadOnlyList<ClusterMember> LeavingAfterJoin { get; init; } = [];

    public required Fence Fence { get; init; }

    public required IDeploymentLeases Leases { get; init; }

    public required IClusterStore Clusters { get; init; }

    public required BackupVault Backups { get; init; }

    public required IHostStore Hosts { get; init; }

    public required IKubeconfigStore Kubeconfigs { get; init; }

    public required IPackagePieces Pieces { get; init; }

    public required IImageStore Images { get; init; }

    public required IHealthVerdicts Verdicts { get; init; }

    public DeploymentKind Kind { get; init; }

    public DateTimeOffset RequestedAt { get; init; }

    public required DeploymentLog Log { get; init; }

    public required SessionPool Sessions { get; init; }

    public required RunRequests Requests { get; init; }

    public required LogLimits LogLimits { get; init; }

    public required TimeProvider Time { get; init; }

    public required RsaKeys Keys { get; init; }

    /// <summary>What the deployment waits for before it works on a host, or null.</summary>
    public DeploymentStart? Start { get; init; }

    /// <summary>Why no other host may start now, or null.</summary>
    public Message? WhyWaiting => Start is null ? null : Requests.WhyWaiting(Start, Time.GetUtcNow());

    /// <summary>Why the deployment pauses after the current hosts, or null.</summary>
    public Message? WhyPaused { get; set; }

    /// <summary>Messages about commands that could not be stopped on hosts, and steps that could not clean up after the stop.</summary>
    public ConcurrentBag<Message> NotStopped { get; } = [];

    /// <summary>The input from which the steps of a stage were computed.</summary>
    public PlanInput InputOf(Stage stage) => EarlierInputs.GetValueOrDefault(stage.Key, Input);

    /// <summary>The forecast that the hosts of a stage share.</summary>
    public TransferForecast ForecastOf(Stage stage) => _forecasts.GetOrAdd(stage.Key, _ => new(stage.Width, Time));

    /// <summary>Adds an attempt. Attempts must be added in the order of their numbers.</summary>
    public void Add(Attempt attempt) => _lastAttempts[(attempt.Stage, attempt.HostId)] = attempt;

    public Attempt? LastAttempt(string stage, Guid host) => _lastAttempts.GetValueOrDefault((stage, host));

    /// <summary>True if the last attempt of a stage on a host has succeeded.</summary>
    public bool HasSucceeded(Stage stage, ClusterMember host) => LastAttempt(stage.Key, host.HostId) is { Status: StepStatus.Succeeded };

    /// <summary>True if work on one of the stages has begun on any host.</summary>
    public bool HasBegun(IEnumerable<Stage> stages) => stages.Any(s => s.Hosts.Any(h => LastAttempt(s.Key, h.Member.HostId) is not null));

    /// <summary>Marks an attempt of an earlier run whose stage must run again, because its result may be lost.</summary>
    public void Repeat(Attempt attempt) => _toRepeat.Add(attempt.Id);

    /// <summary>True if the stage must run again on the host, although the attempt has ended.</summary>
    public bool IsToBeRepeated(Attempt attempt) => _toRepeat.Contains(attempt.Id);

    /// <summary>Sets an attempt's activity. It changes often and is therefore stored later, within a second.</summary>
    public void Report(Attempt attempt, Message? activity)
    {
        activity = activity is null ? null : LogLimits.Shorten(Log.Redactor.Clean(activity), MaxActivityLength);
        if (attempt.Activity != activity)
        {
            attempt.Activity = activity;
            _changedActivities[attempt.Id] = attempt;
        }
    }

    /// <summary>Stores the activities that changed since the last call, at once, so that the store can write them together.</summary>
    public Task StoreReportsAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(_changedActivities.Keys.Select(id => StoreReportAsync(id, cancellationToken)));

    private async Task StoreReportAsync(Guid id, CancellationToken cancellationToken)
    {
        if (_changedActivities.TryRemove(id, out var attempt) && attempt.Status == StepStatus.Running)
        {
            await Leases.UpdateAttemptAsync(Lease, attempt, cancellationToken);
        }
    }
}
