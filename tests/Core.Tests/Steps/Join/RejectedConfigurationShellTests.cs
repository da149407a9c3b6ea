using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>In the logs of these tests, # stands for the number of the start.</summary>
public sealed class RejectedConfigurationShellTests : IDisposable
{
    private const string Logs = "var/log/pods/kube-system_kube-apiserver-h1_1/kube-apiserver";
    private const string Head = "0101 10:00:0#.000000       1 run.go:72] ";
    private const string Failed = "E" + Head + "\"command failed\" err=";
    private const string Flag = "Error: invalid argument \"soon\" for \"--audit-log-maxage\" flag";
    private const string Verdict = "[ERROR kube-apiserver]: exited 3 times with the same error: ";

    private readonly Sandbox _box = new();

    public RejectedConfigurationShellTests()
    {
        File.SetLastWriteTimeUtc(_box.Folder.Write("mark", ""), DateTime.UtcNow.AddMinutes(-1));
        Directory.CreateDirectory(_box.Folder[Logs]);
        _box.Folder.Program("uname", "echo h1\n");
    }

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData(Flag + "\nUsage:\n  kube-apiserver [flags]", Flag)]
    [InlineData(Failed + "\"open /a: no such file or directory\"", "\"command failed\" err=\"open /a: no such file or directory\"")]
    [InlineData(Failed + "<\n\tinvalid policy\n >", "\"command failed\" err=< invalid policy")]
    [InlineData("F" + Head + "invalid mask\ngoroutine 1 [running]:", "invalid mask")]
    [InlineData("I" + Head + "Generated cert\nstat /a: no such file or directory\n", "stat /a: no such file or directory")]
    [InlineData("flag provided but not defined: -old\nUsage:", "flag provided but not defined: -old")]
    [InlineData("""{"level":"fatal","ts":"10:0#","error":"unknown mode"}""", """{"level":"fatal","error":"unknown mode"}""")]
    public async Task Pod_SameConfigurationErrorThreeTimes_IsQuoted(string log, string quoted)
    {
        Starts(2, log);
        Assert.Equal("", await JudgeAsync("pod_words"));

        Starts(3, log);
        Assert.Equal($"{Verdict}{quoted}\n", await JudgeAsync("pod_words"));
    }

    [Theory]
    [InlineData("F" + Head + "leaderelection lost")]
    [InlineData("F" + Head + "Error creating leases: error creating storage factory: context deadline exceeded")]
    [InlineData("F" + Head + "PostStartHook \"bootstrap-configuration\" failed: timed out waiting for the condition")]
    [InlineData(Failed + "\"cannot read configuration: dial tcp 127.0.0.1:2379: connect: connection refused\"")]
    [InlineData("Error: failed to listen on 0.0.0.0:6443: bind: address already in use")]
    [InlineData("panic: runtime error: invalid memory address or nil pointer dereference")]
    [InlineData("Flag --port has been deprecated, see --secure-port instead.")]
    [InlineData("E" + Head + "Unable to authenticate the request: invalid bearer token")]
    [InlineData("unknown field is ignored\nI" + Head + "Serving securely")]
    [InlineData("Error: unknown flag: --number-#")]
    public async Task Pod_OtherExits_AreNoFailure(string log)
    {
        Starts(5, log);

        Assert.Equal("", await JudgeAsync("pod_words"));
    }

    [Fact]
    public async Task Pod_ExitOfAnEarlierAttempt_DoesNotCount()
    {
        Starts(3, Flag);
        File.SetLastWriteTimeUtc(_box.Folder[$"{Logs}/0.log"], DateTime.UtcNow.AddMinutes(-2));

        Assert.Equal("", await JudgeAsync("pod_words"));
    }

    [Fact]
    public async Task Pod_WithDocker_IsQuoted()
    {
        var log = _box.Folder.Write("json.log", """{"log":"Error: unknown \"a\"\n","stream":"stderr","time":"2026-01-01T10:00:00Z"}""");
        foreach (var start in "012")
        {
            File.CreateSymbolicLink(_box.Folder[$"{Logs}/{start}.log"], log);
        }

        Assert.Equal($"{Verdict}Error: unknown \"a\"\n", await JudgeAsync("pod_words"));
    }

    [Theory]
    [InlineData("failed to parse kubelet flag: unknown flag: --old", true)]
    [InlineData("open /etc/own-ca.crt: no such file or directory", true)]
    [InlineData("open /var/lib/kubelet/config.yaml: no such file or directory", false)]
    [InlineData("open /etc/kubernetes/pki/ca.crt: no such file or directory", false)]
    [InlineData("stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory", false)]
    [InlineData("dial unix /run/containerd/containerd.sock: connect: no such file or directory", false)]
    public async Task Kubelet_ExitsThreeTimes_FailsOnlyIfItIsConfiguredWrongly(string error, bool fails)
    {
        var start = $"Jan 01 10:00:0# h1 kubelet[10#]: F{Head}{error}\nJan 01 10:00:0# h1 systemd[1]: kubelet.service: Failed\n";
        _box.Folder.Program("journalctl", $"cat {_box.Folder.Write("journal", string.Concat("012".Select(n => start.Replace('#', n))))}\n");
        Assert.Equal("", await JudgeAsync("kubelet_words"));

        _box.Folder.Write("var/lib/kubelet/config.yaml", "");

        Assert.Equal(fails ? $"[ERROR kubelet]: exited 3 times with the same error: {error}\n" : "", await JudgeAsync("kubelet_words"));
    }

    // Each pause of the watch brings the next start, and kubelet deletes the log of the previous one.
    [Theory]
    [InlineData("exec tail -f /dev/null")]
    [InlineData("sleep")]
    public async Task Watched_KubeadmWaitsOrEndsEarly_FailsAfterTheThirdExit(string kubeadm)
    {
        _box.Folder.Program("kubeadm", kubeadm + "\n");
        _box.Folder.Program(
            "sleep",
            $"touch -r mark watching\nfor old in $(cut -f 2 starts); do rm -f $old; done\necho '{Flag}' > {Logs}/$$.log\n"
        );

        var result = await _box.RunAsync($"set -eu\n{ShellScript.Text("watched-function")}\nwatched kubeadm");

        Assert.Equal((RejectedConfiguration.ExitCode, $"{Verdict}{Flag}\n"), (result.ExitCode, result.Error));
    }

    private void Starts(int count, string log)
    {
        foreach (var start in "01234"[..count])
        {
            var lines = log.Split('\n').Select(l => $"2026-01-01T10:00:0#Z stderr F {l}\n");
            _box.Folder.Write($"{Logs}/{start}.log", string.Concat(lines).Replace('#', start));
        }
    }

    private async Task<string> JudgeAsync(string words)
    {
        var result = await _box.RunAsync($"set -eu\n{ShellScript.Text("last-words-functions")}\n{words} mark | configuration_error 3");
        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        return result.Output;
    }
}
