using System.Globalization;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Creates clusters on lab hosts with the simulator package, with errors and faults in between.</summary>
public sealed class CreateClusterTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(12);

    [Fact]
    [Slow]
    public async Task Create_FailureInTheMiddle_RetryDoesNotRepeatCompletedSteps()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await scenario.Lab.SetFaultAsync("h3", "join: fail");
        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, Scenario.Simulator!));

        var failed = await scenario.EndsAsync(deployment, DeploymentStatus.Failed, Limit);
        var first = await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None);
        var failure = Assert.Single(first, a => a.Status == StepStatus.Failed);
        await scenario.Lab.RunAsync("h3", "rm /etc/simulator/faults");
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        Assert.Contains("h3", failed.Reason?.English, StringComparison.Ordinal);
        Assert.Equal("join-control-plane", failure.Stage);
        Assert.Equal("Run kubeadm join as a master", failure.Failure!.Command);
        Assert.NotEqual(0, failure.Failure.ExitCode);
        Assert.Contains(failure.Failure.LastLines, l => l.Contains("made to fail", StringComparison.Ordinal));
        Assert.Contains(failure.Failure.Evidence, e => e.Title == "journal of kubelet");
        var second = await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None);
        Assert.All(second.GroupBy(a => (a.Stage, a.HostId)), g => Assert.Single(g, a => a.Status == StepStatus.Succeeded));
        Assert.Equal(2, second.Count(a => a.Stage == "join-control-plane" && a.HostId == failure.HostId));
        await scenario.LogAsync(deployment);

        // Uses the three masters that exist now.
        await FullDatabase.IsFixedAsync(scenario, deployment.ClusterId, hosts);
    }

    [Fact]
    [Slow]
    public async Task Create_WrongPassword_FailsAtOnceAndSaysWhatToChange()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        var credential = await scenario.RootPasswordAsync();
        var hosts = await scenario.AddHostsAsync(credential);
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        await scenario.Lab.RunAsync("h1", "echo root:another | chpasswd");

        var deployment = await scenario.StartAsync(request);
        var failed = await scenario.EndsAsync(deployment, DeploymentStatus.Failed, TimeSpan.FromMinutes(1));
        var attempt = Assert.Single(await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None));
        var stored = Assert.Single(await scenario.Backend.Credentials.ListAsync(None));
        await scenario.Backend.Credentials.UpdateAsync(stored, new CredentialSecrets { Password = "another" }, None);
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
        await scenario.PassesAsync(deployment, "claim-host", Limit);

        Assert.Equal(FailureKind.Authentication, attempt.Failure!.Kind);
        Assert.Contains("password", failed.Reason?.English, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Create_ChangedHostKey_StopsUntilTheNewKeyIsApproved()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        await scenario.Lab.RunAsync("h1", "rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh");

        var deployment = await scenario.StartAsync(request);
        await scenario.EndsAsync(deployment, DeploymentStatus.Failed, TimeSpan.FromMinutes(1));
        var attempt = Assert.Single(await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None));
        var seen = await scenario.Backend.Hosts.ReadKeyAsync(hosts[0].Id, None);
        var unasked = await Assert.ThrowsAsync<ConflictException>(() =>
            scenario.Backend.Hosts.TrustAsync(hosts[0].Id, seen.SeenKey!.Fingerprint, false, None)
        );
        await scenario.Backend.Hosts.TrustAsync(hosts[0].Id, seen.SeenKey!.Fingerprint, true, None);
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
        await scenario.PassesAsync(deployment, "claim-host", Limit);

        Assert.Contains("Request its replacement explicitly", unasked.Message, StringComparison.Ordinal);
        Assert.Equal(FailureKind.Authentication, attempt.Failure!.Kind);
        Assert.Contains(hosts[0].TrustedKey!.Fingerprint, attempt.Failure.Message.English, StringComparison.Ordinal);
        Assert.NotEqual(hosts[0].TrustedKey, seen.SeenKey);
    }

    [Fact]
    [Slow]
    public async Task Create_KubeletRejectsEtcdOnAJoiningMaster_IsDetectedAndFixed()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await scenario.Lab.SetFaultAsync("h2", "kubelet: refuse-etcd");

        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, Scenario.Simulator!));
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        var fix = Assert.Single(await scenario.LogAsync(deployment), l =>
            l.Text.Contains("the disk size yet; restarting kubelet", StringComparison.Ordinal)
        );
        Assert.Equal(("join-control-plane", "h2"), (fix.Stage, fix.Host));
        Assert.All(await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None), a =>
            Assert.Equal((1, StepStatus.Succeeded), (a.Number, a.Status))
        );
    }

    [Fact]
    [Slow]
    public async Task Create_SecondMasterIsLostAfterItsMemberWasAnnounced_QuorumIsRestored()
    {
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());

        // kubeadm announces the member and then fails to write etcd's manifest. There can be less than a second between the other manifests
        // and this one.
        const string Manifests = "/etc/kubernetes/manifests";
        await scenario.Lab.RunAsync(
            "h2",
            $"""
            mkdir -p {Manifests}
            mount -t tmpfs -o size=64k tmpfs {Manifests}
            systemd-run -q sh -c 'until [ -s {Manifests}/kube-scheduler.yaml ]; do sleep 0.1; done; cat /dev/zero > {Manifests}/fill || :'
            """
        );
        // Later versions add the member as a learner, which cannot cost the quorum.
        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, await RealPackage.AnyAsync("1.23")));
        var failed = await scenario.EndsAsync(deployment, DeploymentStatus.Failed, TimeSpan.FromMinutes(20));
        Assert.Contains("error creating local etcd static pod manifest file", $"{failed.Reason}", StringComparison.Ordinal);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create configmap after-the-failure");

        // Now the member cannot reach its peer, and the user stops the join that waits for it.
        const string Firewall = "INPUT ! -i lo -p tcp --dport 2380 -j DROP";
        await scenario.Lab.RunAsync("h1", $"iptables -I {Firewall}");
        await scenario.Lab.RunAsync("h2", $"rm -f {Manifests}/fill {Manifests}/etcd.yaml");
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
        await scenario.UntilHostAsync("h2", $"[ -s {Manifests}/etcd.yaml ]", TimeSpan.FromMinutes(5));
        await scenario.Backend.Deployments.StopAsync(deployment.Id, None);
        await scenario.EndsAsync(deployment, DeploymentStatus.Canceled, TimeSpan.FromMinutes(10));
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create configmap after-the-stop");

        await scenario.Lab.RunAsync("h1", $"iptables -D {Firewall}");
        await scenario.Backend.Deployments.RetryAsync(deployment.Id, null, None);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(15));

        Assert.Contains(await scenario.LogAsync(deployment), l =>
            l.Host == "h2" && l.Text.StartsWith("etcd on h1 has lost its quorum", StringComparison.Ordinal)
        );
        Assert.True(await scenario.Lab.TryAsync("h1", "find /var/lib/etcd/before-recovery-*/member/snap/db -size +0 | grep ."));
        Assert.True(await scenario.Lab.TryAsync("h2", $"{Life.Kubectl} get configmap after-the-failure after-the-stop"));
    }

    [Fact]
    public async Task Create_JoinOfTheThirdMasterDiesAfterItsMemberWasAnnounced_MemberIsRemovedAndJoinRunsAgain()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await KubeadmWitness.InstallAsync(scenario.Lab, "h3");
        await scenario.Lab.SetFaultAsync("h3", "join: die-after=member-add");

        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, Scenario.Simulator!));
        await scenario.UntilHostAsync("h3", "grep ' 137$' /var/log/kubeadm-runs", Limit);
        await scenario.Lab.RunAsync("h3", "rm /etc/simulator/faults");
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        Assert.Contains(await scenario.LogAsync(deployment), l =>
            l.Host == "h3" && l.Text.StartsWith("Found an incomplete join", StringComparison.Ordinal)
        );
        Assert.Equal(
            new KubeadmWitness(Started: 2, Succeeded: 1, Undone: 1, Overlapped: false),
            await KubeadmWitness.ReadAsync(scenario.Lab, "h3")
        );
        var members = (await scenario.Lab.RunAsync("h1", $"{LabHosts.Etcdctl} member list")).Split(
            '\n',
            StringSplitOptions.RemoveEmptyEntries
        );
        Assert.Equal(3, members.Length);
        Assert.All(members, m => Assert.Contains(", started,", m, StringComparison.Ordinal));
    }

    [Fact]
    [Slow]
    public async Task Create_AnotherMemberIsDownWhileAJoinIsUndone_WaitsForThatMember()
    {
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");
        var joined = new FaultPoint("join-control-plane", "h3", FaultMoment.After, FaultAction.Wait);
        await using var scenario = await Scenario.BeginAsync(3, faults: [joined]);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var faults = new FaultPlan(scenario.Panel.FaultFolder!);
        var deployment = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, await RealPackage.AnyAsync("1.34")));
        await Poll.UntilAsync(() => Task.FromResult(faults.ReachedAt(joined) is not null), "the join of h3", Limit);

        // Without its mark, the join counts as incomplete although its member already votes.
        await scenario.Panel.KillAsync();
        await scenario.Lab.RunAsync("h3", "rm /var/lib/clusterpanel/kubeadm/joined");
        await scenario.Lab.RunAsync("h2", "mv /etc/kubernetes/manifests/etcd.yaml /root");
        await scenario.UntilHostAsync("h2", "! ss -Hltn sport = 2379 | grep .", Limit);
        faults.Release(joined);
        await scenario.Panel.StartAsync();
        await Poll.UntilAsync(
            async () => (await scenario.LogAsync(deployment)).Any(l => l.Text.Contains("1 of 2 members", StringComparison.Ordinal)),
            "the notice about the quorum",
            Limit
        );
        await scenario.Lab.RunAsync("h2", "mv /root/etcd.yaml /etc/kubernetes/manifests");

        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);
        var members = await scenario.Lab.RunAsync("h1", $"{LabHosts.Etcdctl} member list");
        Assert.Equal(3, members.Split('\n').Count(m => m.Contains(", started,", StringComparison.Ordinal)));
    }

    [Fact]
    [Slow]
    public async Task Create_AgainAfterAReset_HasTheSameNameAndOnlyItsOwnJournal()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, Scenario.Simulator!);
        var again = new ClusterRequest
        {
            Name = request.Name,
            PackageId = request.PackageId,
            MasterHostIds = request.MasterHostIds,
            WorkerHostIds = request.WorkerHostIds,
        };
        await CreateWithALateWorkerAsync(scenario, request);
        await scenario.DoAsync(new ResetCluster(request.ClusterId, []), Limit);
        await scenario.Lab.SetFaultAsync("h2", "join: fail");

        var deployment = await scenario.StartAsync(again);
        await scenario.EndsAsync(deployment, DeploymentStatus.Failed, Limit);

        Assert.Equal([request.Name, request.Name], (await scenario.Backend.Clusters.ListAsync(None)).Select(c => c.Name));
        var attempts = await scenario.Backend.Journal.ListAttemptsAsync(deployment.Id, None);
        var failed = Assert.Single(attempts, a => a.Status == StepStatus.Failed);
        var journal = failed.Failure!.Evidence.Single(e => e.Title == "journal of kubelet").Text;
        Assert.All(journal.Split('\n'), line =>
            Assert.False(
                DateTimeOffset.TryParse(line.Split(' ')[0], CultureInfo.InvariantCulture, out var at)
                    && at < failed.StartedAt.AddSeconds(-2),
                line
            )
        );
    }

    private static async Task CreateWithALateWorkerAsync(Scenario scenario, ClusterRequest request)
    {
        await scenario.Lab.DoAsync("cut", "h2");
        var deployment = await scenario.StartAsync(request);
        await scenario.UntilAsync(
            deployment,
            (_, attempts) => attempts.Any(a => a.Activity?.English.Contains("Retrying", StringComparison.Ordinal) == true),
            TimeSpan.FromMinutes(2)
        );
        await scenario.Lab.DoAsync("reconnect", "h2");
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);
        Assert.Contains(await scenario.LogAsync(deployment), l => l.Host == "h2" && l.Text.Contains("Retrying", StringComparison.Ordinal));
    }
}
