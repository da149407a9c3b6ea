using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class FailureReasonTests
{
    internal const string KubeadmPreflight =
        "error execution phase preflight: [preflight] Some fatal errors occurred:\n"
        + "\t[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2\n"
        + "\t[ERROR Port-6443]: Port 6443 is in use\n"
        + "[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`\n"
        + "To see the stack trace of this error execute with --v=5 or higher\n";

    internal const string KubeadmReason =
        "[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2; [ERROR Port-6443]: Port 6443 is in use";

    [Theory]
    [InlineData(KubeadmPreflight, KubeadmReason)]
    [InlineData(
        "[wait-control-plane] Waiting\nerror execution phase wait-control-plane: couldn't initialize a Kubernetes cluster\n"
            + "To see the stack trace of this error execute with --v=5 or higher\n",
        "error execution phase wait-control-plane: couldn't initialize a Kubernetes cluster"
    )]
    [InlineData(
        "timed out waiting for the condition\nTo see the stack trace of this error execute with --v=5 or higher\n",
        "timed out waiting for the condition"
    )]
    [InlineData(
        "namespace/a created\nError from server (Forbidden): pods is forbidden\nerror: no objects passed to apply\n",
        "Error from server (Forbidden): pods is forbidden"
    )]
    [InlineData(
        "unpacking a...\nctr: failed to extract layer: no space left\nctr: closed\n",
        "ctr: failed to extract layer: no space left"
    )]
    [InlineData("Reading package lists...\nE: Unable to locate package x\nE: Sub-process failed\n", "E: Unable to locate package x")]
    [InlineData(
        "Job for containerd.service failed because the control process exited with error code.\n"
            + "See \"systemctl status containerd.service\" and \"journalctl -xe\" for details.\n",
        "Job for containerd.service failed because the control process exited with error code."
    )]
    [InlineData("one\ntwo\ndisk full\n", "disk full")]
    [InlineData("To see the stack trace of this error execute with --v=5\n", "To see the stack trace of this error execute with --v=5")]
    [InlineData("", null)]
    public void Of_OutputOfEachProgram_IsTheLineThatSaysWhy(string output, string? expected) =>
        Assert.Equal(expected, FailureReason.Of(output.Split('\n', StringSplitOptions.RemoveEmptyEntries)));

    [Fact]
    public void FailureLines_ErrorBeforeManyLines_IsKept()
    {
        var result = new CommandResult(1, "", "error: the first\n" + string.Concat(Enumerable.Repeat("line\n", 100)));

        Assert.Equal(["error: the first", .. Enumerable.Repeat("line", 20)], result.FailureLines);
    }

    // Output arrives in parts of any length.
    [Fact]
    public void Shorten_LinesInParts_IsTheSameAsAtOnce()
    {
        var random = new Random(10);
        for (var run = 0; run < 500; run++)
        {
            List<string> lines = [.. Enumerable.Range(0, random.Next(200)).Select(i => (random.Next(9) == 0 ? "error: " : "") + i)];
            IReadOnlyList<string> parts = [];
            var at = 0;
            while (at < lines.Count)
            {
                var next = Math.Min(lines.Count, at + 1 + random.Next(50));
                parts = FailureReason.Shorten([.. parts, .. lines[at..next]]);
                at = next;
            }

            Assert.Equal(FailureReason.Shorten(lines), parts);
        }
    }
}
