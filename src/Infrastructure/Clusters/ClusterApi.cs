using System.Collections.Concurrent;
using System.Net;
using System.Security.Authentication;
using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <inheritdoc/>
internal sealed class ClusterApi(
    IClusterStore clusters,
    IHostStore hosts,
    ICredentialStore credentials,
    IHostSessions sessions,
    ClusterViews views,
    TimeProvider time,
    ILogger<ClusterApi> logger
) : IClusterApi, IAsyncDisposable
{
    /// <summary>
    /// Without requests, the connection closes after this time. <see cref="ClusterWatch"/> reads one of some hundred clusters every few
    /// minutes, and a login for each request would cost more than the request.
    /// </summary>
    public static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(5);

    private const string Nodes = "/api/v1/nodes";

    private static readonly TimeSpan OpenTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(5);
    private readonly ConcurrentDictionary<Guid, ClusterSlot> _slots = new();

    public Task<ClusterState> ReadAsync(Cluster cluster, CancellationToken cancellationToken) =>
        RequestAsync(cluster, (connection, token) => ListAsync(cluster.Spec, connection, token), cancellationToken);

    public async Task<IReadOnlyList<SystemWorkload>?> ReadWorkloadsAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var workloads = await TryAsync(
            cluster,
            (client, token) => SystemWorkloads.ReadAsync(cluster.Spec, client, token),
            cancellationToken
        );
        if (workloads is null || workloads.All(w => w.Failure is null))
        {
            return workloads;
        }

        var redactor = await ReadRedactorAsync(cluster.Spec, cancellationToken);
        return [.. workloads.Select(w => w with { Failure = w.Failure?.Clean(redactor) })];
    }

    public async Task<ClusterWork?> ReadWorkAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var work = await TryAsync<ClusterWork>(
            cluster,
            async (client, token) => await ClusterWorkReader.ReadAsync(client, time.GetUtcNow(), token),
            cancellationToken
        );
        // The simulator's pods have addresses, but no network.
        if (work is not null && cluster.Spec is { IsSimulator: false } spec)
        {
            work = work with
            {
                Dns = await TryAsync(cluster, (client, token) => DnsPlacementReader.ReadAsync(spec, client, token), cancellationToken),
                FailedSandboxes = await TryAsync(
                    cluster,
                    (client, token) => FailedSandboxes.ReadAsync(spec, client, token),
                    cancellationToken
                ),
            };
        }

        return work is { HasTexts: true } ? work.Clean(await ReadRedactorAsync(cluster.Spec, cancellationToken)) : work;
    }

    public Task<RunningConfiguration> ReadConfigurationAsync(Cluster cluster, CancellationToken cancellationToken) =>
        RequestAsync(
            cluster,
            (connection, token) => KubeadmConfig.ReadAsync(connection.Master, connection.Client, token),
            cancellationToken
        );

    public Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ReadLabelsAsync(Cluster cluster, CancellationToken cancellationToken) =>
        SlotOf(cluster)
            .Labels.RunAsync(
                () => RequestAsync(cluster, (connection, token) => ListLabelsAsync(cluster.Spec, connection, token), cancellationToken),
                cancellationToken
            );

    public async Task<PodPlacement> ReadPlacementAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var reader = new PlacementReader(this, cluster, await ReadRedactorAsync(cluster.Spec, cancellationToken), time);
        return await SlotOf(cluster).Placement.RunAsync(() => reader.ReadAsync(withPods: true, cancellationToken), cancellationToken);
    }

    public async Task<IReadOnlyList<NodeVolume>> ReadVolumesAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var reader = new PlacementReader(this, cluster, await ReadRedactorAsync(cluster.Spec, cancellationToken), time);
        return (await reader.ReadAsync(withPods: false, cancellationToken)).NodeVolumes;
    }

    public Task SetSchedulableAsync(Cluster cluster, string node, bool schedulable, CancellationToken cancellationToken)
    {
        // Without the mark of a stopped maintenance, the next one does not uncordon a node that a user has cordoned.
        var patch = schedulable
            ? """{"spec":{"unschedulable":null}}"""
            : $$$"""{"metadata":{"annotations":{"{{{MaintenanceLimits.CordonMark}}}":null}},"spec":{"unschedulable":true}}""";
        var path = $"{Nodes}/{Uri.EscapeDataString(node)}";
        return RequestAsync(
            cluster,
            (connection, token) => connection.Client.SendAsync(HttpMethod.Patch, path, patch, HttpStatusCode.NotFound, token),
            cancellationToken
        );
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var slot in _slots.Values)
        {
            await slot.DisposeAsync();
        }

        _slots.Clear();
    }

    private ClusterSlot SlotOf(Cluster cluster) => _slots.GetOrAdd(cluster.Id, _ => new ClusterSlot(time, IdleTimeout));

    private async Task<T?> TryAsync<T>(
        Cluster cluster,
        Func<ApiClient, CancellationToken, Task<T?>> read,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            return await RequestAsync(cluster, ReadAsync, cancellationToken);
        }
        catch (HostUnreachableException)
        {
            return null;
        }

        async Task<T?> ReadAsync(ClusterConnection connection, CancellationToken token)
        {
            try
            {
                return await read(connection.Client, token);
            }
            catch (Exception e) when (e is HttpRequestException { StatusCode: not null } or JsonException or InvalidDataException)
            {
                return null;
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // Long lists would take as long on the other masters, and all other requests would wait.
                return null;
            }
        }
    }

    internal async Task<T> RequestAsync<T>(
        Cluster cluster,
        Func<ClusterConnection, CancellationToken, Task<T>> request,
        CancellationToken cancellationToken
    )
    {
        var slot = SlotOf(cluster);
        await slot.Gate.WaitAsync(cancellationToken);
        try
        {
            var kubeconfig = await OpenKubeconfigAsync(cluster, slot, cancellationToken);
            return await RequestAsync(cluster, kubeconfig, slot, request, cancellationToken);
        }
        finally
        {
            slot.Used();
            slot.Gate.Release();
        }
    }

    // Verifying the certificates of a kubeconfig costs the panel more than a request, and it rarely changes.
    private async Task<AdminKubeconfig> OpenKubeconfigAsync(Cluster cluster, ClusterSlot slot, CancellationToken cancellationToken)
    {
        var version = await clusters.FindKubeconfigVersionAsync(cluster.Id, cancellationToken);
        if (version is not null && slot.Kubeconfig is { } known && known.Version == version)
        {
            return known.Value;
        }

        try
        {
            var kubeconfig = await clusters.OpenKubeconfigAsync(cluster.Id, cancellationToken)
                ?? throw new HostUnreachableException(cluster.Name, ClusterApiMessages.NotInitialized(cluster.Name));
            slot.Kubeconfig = version is null ? null : (version, kubeconfig);
            return kubeconfig;
        }
        catch (ConflictException e)
        {
            throw new HostUnreachableException(cluster.Name, e.Reason, e);
        }
    }

    private async Task<T> RequestAsync<T>(
        Cluster cluster,
        AdminKubeconfig kubeconfig,
        ClusterSlot slot,
        Func<ClusterConnection, CancellationToken, Task<T>> request,
        CancellationToken cancellationToken
    )
    {
        var errors = new List<Message>();
        var probes = views.Of(cluster.Id).Probes;
        var failing = probes.Where(p => p.Error is not null || p.Api == ApiServerState.Silent).Select(p => p.Master.HostName).ToList();
        if (slot.Connection?.Kubeconfig != kubeconfig || failing.Contains(slot.Connection.Master))
        {
            await slot.CloseAsync();
        }

        // The open connection is used first. If it fails, its master is tried again last, over a new connection.
        var last = slot.Connection?.Master;
        if (slot.Connection is { } open)
        {
            try
            {
                return await InTimeAsync(open, request, cancellationToken);
            }
            catch (Exception e) when (!cancellationToken.IsCancellationRequested)
            {
                LogChange(slot, cluster, open.Master, Reason(e));
                await slot.CloseAsync();
            }
        }

        foreach (var member in cluster.Spec.ControlPlane.OrderBy(m => (failing.Contains(m.HostName), m.HostName == last)).ToList())
        {
            try
            {
                slot.Connection = await OpenAsync(cluster.Spec, member, kubeconfig, cancellationToken);
                var response = await InTimeAsync(slot.Connection, request, cancellationToken);
                LogChange(slot, cluster, member.HostName, null);
                return response;
            }
            catch (Exception e) when (!cancellationToken.IsCancellationRequested)
            {
                var reason = Reason(e);
                LogChange(slot, cluster, member.HostName, reason);
                errors.Add(member.HostName + ": " + reason);
                await slot.CloseAsync();
            }
        }

        throw new HostUnreachableException(cluster.Name, ClusterApiMessages.NoMasterResponds(cluster.Name, Message.Join(" ", errors)));
    }

    private async Task<ClusterConnection> OpenAsync(
        ClusterSpec spec,
        ClusterMember master,
        AdminKubeconfig kubeconfig,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(OpenTimeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var host = await hosts.FindAsync(master.HostId, cancellation.Token)
            ?? throw new HostUnreachableException(master.HostName, ClusterApiMessages.HostRemoved);
        var session = await sessions.ConnectAsync(host, cancellation.Token);
        try
        {
            var forward = await session.ForwardAsync(master.Address, spec.ApiServerPort, cancellation.Token);
            try
            {
                return new ClusterConnection(
                    master.HostName,
                    kubeconfig,
                    session,
                    forward,
                    new(spec.ApiServerName, spec.ApiServerPort, ApiClient.ThroughPort(kubeconfig, forward.LocalPort))
                );
            }
            catch
            {
                await forward.DisposeAsync();
                throw;
            }
        }
        catch (ForwardingForbiddenException)
        {
            var requests = new RequestsFromHost(session, master.Address, kubeconfig);
            return new ClusterConnection(master.HostName, kubeconfig, session, null, new(spec.ApiServerName, spec.ApiServerPort, requests));
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }
    }

    private async Task<T> InTimeAsync<T>(
        ClusterConnection connection,
        Func<ClusterConnection, CancellationToken, Task<T>> request,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(ResponseTimeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        return await request(connection, cancellation.Token);
    }

    private async Task<ClusterState> ListAsync(ClusterSpec spec, ClusterConnection connection, CancellationToken cancellationToken)
    {
        var list = await connection.Client.GetAsync<ApiList<ApiNode>>(Nodes, cancellationToken);
        var nodes = NodeStates.Of(connection.Master, list);
        if (!NodeStates.AreKnown(spec, nodes))
        {
            nodes = NodeStates.Clean(spec, nodes, await ReadRedactorAsync(spec, cancellationToken));
        }

        return new ClusterState(nodes, connection.Master, time.GetUtcNow());
    }

    private async Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ListLabelsAsync(
        ClusterSpec spec,
        ClusterConnection connection,
        CancellationToken cancellationToken
    )
    {
        var list = await connection.Client.GetAsync<ApiList<ApiNode>>(Nodes, cancellationToken);
        var labels = NodeStates.Labels(connection.Master, list);
        return NodeStates.CleanLabels(spec, labels, await ReadRedactorAsync(spec, cancellationToken));
    }

    // For the secrets of all members, because each can register Nodes, and the API server's master can invent them.
    private async Task<Redactor> ReadRedactorAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var redactor = new Redactor();
        foreach (var id in (await hosts.ListAsync(cancellationToken)).Where(h => spec.Holds(h.Id)).Select(h => h.CredentialId).Distinct())
        {
            redactor.Add((await credentials.OpenAsync(id, cancellationToken)).Secrets.All());
        }

        return redactor;
    }

    // Requests run every few seconds, so only changes are logged.
    private void LogChange(ClusterSlot slot, Cluster cluster, string master, Message? error)
    {
        if (slot.Errors.GetValueOrDefault(master, "") == error)
        {
            return;
        }

        slot.Errors[master] = error?.English;
        if (error is null)
        {
            Log.Through(logger, cluster.Name, master);
        }
        else
        {
            Log.NotThrough(logger, cluster.Name, master, error.English);
        }
    }

    internal static Message Reason(Exception e) =>
        e switch
        {
            HostException or FormatException => e.Reason,
            OperationCanceledException => ClusterApiMessages.TimedOut(ResponseTimeout.TotalSeconds),
            HttpRequestException { StatusCode: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden } =>
                ClusterApiMessages.KubeconfigRejected,
            HttpRequestException { StatusCode: { } status } => ClusterApiMessages.RequestRefused((int)status, status),
            HttpRequestException { InnerException: AuthenticationException } => ClusterApiMessages.CertificateForeign,
            HttpRequestException or IOException => ClusterApiMessages.ConnectionRefused,
            JsonException => ClusterApiMessages.ResponseNotJson,
            _ => e.Reason,
        };
}
