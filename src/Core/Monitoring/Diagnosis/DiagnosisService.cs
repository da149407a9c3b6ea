using System.Text;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// Reads on demand what explains a cluster's trouble. Each method has one source, a node's host or the cluster's API, and throws a
/// <see cref="HostException"/> if that does not respond.
/// </summary>
/// <remarks>
/// The service uses kubectl on a master. On the connection of <see cref="IClusterApi"/>, a slow log would delay the health.
/// </remarks>
public sealed class DiagnosisService(
    IAccess access,
    IHostSessions sessions,
    IHostStore hosts,
    ICredentialStore credentials,
    IClusterStore clusters,
    ClusterViews views,
    SharedReadings shared,
    TimeProvider time
)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(25);

    /// <summary>The names of a node's logs: its systemd units, kubelet first, and a master's static pods.</summary>
    public static IReadOnlyList<string> LogsOf(ClusterSpec spec, ClusterMember node) => DiagnosisScripts.Logs(spec, node);

    /// <summary>CPU, memory, disks and units, from the node's host.</summary>
    public async Task<NodeUsage> ReadUsageAsync(Cluster cluster, ClusterMember node, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var parser = await ParserAsync(cluster, cancellationToken);
        return await ReadAsync(node, DiagnosisScripts.Usage(cluster.Spec, node), parser.Usage, cancellationToken);
    }

    /// <summary>The end of one of <see cref="LogsOf"/>, from the node's host.</summary>
    public async Task<IReadOnlyList<string>> ReadNodeLogAsync(
        Cluster cluster,
        ClusterMember node,
        string log,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        if (LogsOf(cluster.Spec, node) is var logs && !logs.Contains(log))
        {
            throw new InvalidInputException([new FieldError("log", DiagnosisMessages.LogUnknown(logs))]);
        }

        var parser = await ParserAsync(cluster, cancellationToken);
        return await ReadAsync(node, DiagnosisScripts.NodeLog(node, log), parser.Log, cancellationToken);
    }

    /// <summary>The conditions of a Node. Empty if it is not registered.</summary>
    public async Task<IReadOnlyList<NodeCondition>> ReadConditionsAsync(
        Cluster cluster,
        ClusterMember node,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var parser = await ParserAsync(cluster, cancellationToken);
        return (await QueryAsync(cluster, DiagnosisScripts.Conditions(node), parser, parser.Conditions, cancellationToken)).Answer;
    }

    /// <summary>The pods of a node, failing ones first.</summary>
    public async Task<IReadOnlyList<PodState>> ReadPodsAsync(Cluster cluster, ClusterMember node, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var parser = await ParserAsync(cluster, cancellationToken);
        return (await QueryAsync(cluster, DiagnosisScripts.PodsOf(node), parser, parser.Pods, cancellationToken)).Answer;
    }

    /// <summary>The latest warning events of all namespaces, newest first.</summary>
    public async Task<IReadOnlyList<WarningEvent>> ReadWarningsAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var parser = await ParserAsync(cluster, cancellationToken);
        return (await QueryAsync(cluster, DiagnosisScripts.Warnings, parser, parser.Warnings, cancellationToken)).Answer;
    }

    /// <summary>The failing pods of Kubernetes itself and of the pod network, crashed ones first.</summary>
    public async Task<IReadOnlyList<PodState>> ReadFailingPodsAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var parser = await ParserAsync(cluster, cancellationToken);
        return
        [
            .. (await QueryAsync(cluster, DiagnosisScripts.SystemPods, parser, parser.Pods, cancellationToken)).Answer.Where(p =>
                p.Failing
            ),
        ];
    }

    /// <summary>The end of the log of a system pod's <see cref="PodState.Container"/>. After a crash, the lines before it.</summary>
    /// <exception cref="NotFoundException">The pod does not exist.</exception>
    public async Task<IReadOnlyList<string>> ReadPodLogAsync(
        Cluster cluster,
        string space,
        string name,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        if (!DiagnosisScripts.SystemNamespaces.Contains(space))
        {
            throw new InvalidInputException([new("namespace", DiagnosisMessages.NamespaceNotOfSystem(DiagnosisScripts.SystemNamespaces))]);
        }

        if (
            name is not ({ Length: <= 253 } and [not '-', ..])
            || !name.All(c => c is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-' or '.')
        )
        {
            throw new InvalidInputException([new FieldError("name", DiagnosisMessages.PodNameInvalid)]);
        }

        var parser = await ParserAsync(cluster, cancellationToken);
        var (master, pods) = await QueryAsync(cluster, DiagnosisScripts.Pod(space, name), parser, parser.Pods, cancellationToken);
        var pod = pods is [var found] ? found : throw new NotFoundException(DiagnosisMessages.PodNotFound(name));
        if (pod.Container is not { HasLog: true })
        {
            return [];
        }

        try
        {
            return await ReadAsync(master, DiagnosisScripts.PodLog(space, name, pod.Container), parser.Log, cancellationToken);
        }
        catch (CommandFailedException e)
        {
            throw new HostUnreachableException(pod.Node, DiagnosisMessages.LogUnreadable(pod.Node, parser.Clean(e.LastLines[^1])), e);
        }
    }

    private async Task<(ClusterMember Master, T Answer)> QueryAsync<T>(
        Cluster cluster,
        string script,
        DiagnosisParser parser,
        Func<string, T> parse,
        CancellationToken cancellationToken
    )
    {
        List<Message> errors = [];
        var view = views.Of(cluster.Id);
        foreach (var master in cluster.Spec.ControlPlane.OrderBy(m => m.HostName != view.State?.Through))
        {
            // Each dead master would cost a whole timeout.
            if (view.ProbeOf(master) is { IsDead: true, Error: { } error })
            {
                errors.Add(error.Reason);
                continue;
            }

            try
            {
                return (master, await ReadAsync(master, script, parse, cancellationToken));
            }
            catch (HostException e) when (e is not HostAnswerException)
            {
                errors.Add(
                    e is CommandFailedException { LastLines: [.., var line] } ? $"{master.HostName}: {parser.Clean(line)}" : e.Reason
                );
            }
        }

        throw new HostUnreachableException(cluster.Name, DiagnosisMessages.NoMasterResponds(Message.Join(" ", errors)));
    }

    /// <summary>Runs a script that changes nothing. Callers who want the same at the same time share one run.</summary>
    internal async Task<T> ReadAsync<T>(ClusterMember member, string script, Func<string, T> parse, CancellationToken cancellationToken)
    {
        var result = await shared.RunAsync(member.HostId, script, () => RunAsync(member, script)).WaitAsync(cancellationToken);
        return result.Succeeded
            ? HostAnswer.Read(member.HostName, DiagnosisMessages.Answer, result.Output, parse)
            : throw new CommandFailedException(member.HostName, DiagnosisMessages.Read, result.ExitCode, [result.LastLine]);
    }

    private async Task<CommandResult> RunAsync(ClusterMember member, string script)
    {
        // The command's own timeout does not include the login.
        using var timeout = new CancellationTokenSource(Timeout, time);
        try
        {
            await using var session = await sessions.ConnectAsync(hosts, member, timeout.Token);
            return await session.RunAsync(new HostCommand(DiagnosisMessages.Read, script, Timeout), timeout.Token);
        }
        catch (OperationCanceledException e)
        {
            throw new HostUnreachableException(member.HostName, DiagnosisMessages.TimedOut(member.HostName, Timeout.TotalSeconds), e);
        }
    }

    // With the secrets of all members, because a master passes on what each of them reports.
    private async Task<DiagnosisParser> ParserAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var redactor = new Redactor();
        var members = (await hosts.ListAsync(cancellationToken)).Where(h => cluster.Spec.Holds(h.Id));
        foreach (var id in members.Select(h => h.CredentialId).Distinct())
        {
            redactor.Add((await credentials.OpenAsync(id, cancellationToken)).Secrets.All());
        }

        foreach (var secret in cluster.Spec.Secrets())
        {
            redactor.AddContent(Encoding.UTF8.GetString(await clusters.OpenSecretAsync(cluster.Id, secret.Id, cancellationToken) ?? []));
        }

        return new DiagnosisParser(redactor, time.GetUtcNow());
    }
}
