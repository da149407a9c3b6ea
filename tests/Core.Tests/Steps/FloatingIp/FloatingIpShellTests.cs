using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class FloatingIpShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    // The master's own API server gives these answers in turn.
    [Theory]
    [InlineData("200", "000", true)]
    [InlineData("401", "200", true)]
    [InlineData("000 000", "200", false)]
    [InlineData("500 200", "200", true)]
    [InlineData("000 500 200", "500", true)]
    [InlineData("500 500 500", "000", false)]
    public async Task Check_ByTheMastersAnswers_KeepsTheAddressUnlessAnotherIsBetterOrAllFailForLong(string own, string others, bool keeps)
    {
        var answers = _box.Folder.Write("answers", own.Replace(' ', '\n') + "\n");
        _box.Folder.Program("sleep", "");
        _box.Folder.Program("curl", $"case $* in *//10.0.0.11:*) head -n 1 {answers}; sed -i 1d {answers} ;; *) echo {others} ;; esac\n");
        var spec = Samples.Spec() with { FloatingIp = Samples.FloatingIp };

        var result = await _box.RunAsync(
            $"""
            {Keepalived.Files(SharedIp.Api, spec, spec.Members[0])}
            mkdir /etc/clusterpanel; wanted_settings > $settings; wanted_script > floating-ip; sh floating-ip check
            """
        );

        Assert.Equal((keeps ? 0 : 1, ""), (result.ExitCode, _box.Folder.Read("answers")));
    }

    [Theory]
    [InlineData("10.0.0.14", 0)]
    [InlineData("10.0.0.15", 1)]
    public async Task Check_OfTheGateway_AsksForItsPing(string responding, int exitCode)
    {
        _box.Folder.Program("curl", $"case $* in *http://{responding}:10254/ping) ;; *) exit 7 ;; esac\n");
        var spec = Samples.Spec() with { GatewayIp = Samples.GatewayIp };

        var result = await _box.RunAsync(
            $"""
            {Keepalived.Files(SharedIp.Gateway, spec, spec.Workers.First())}
            mkdir /etc/clusterpanel; wanted_settings > $settings; wanted_script > gateway-ip; sh gateway-ip check
            """
        );

        Assert.Equal((exitCode, ""), (result.ExitCode, result.Error));
    }

    // curl ends with 22 for a gateway that is ending, and with 7 for one that has ended.
    [Theory]
    [InlineData(22, true, "check", "-I -D")]
    [InlineData(22, true, "release", "-I -D")]
    [InlineData(22, false, "check", "")]
    [InlineData(7, true, "check", "")]
    public async Task Check_GatewayFails_HoldsClientsBackOnceIfItStillServesThem(int ofCurl, bool holds, string next, string changes)
    {
        _box.Folder.Write("changes", "");
        _box.Folder.Program("sleep", "");
        _box.Folder.Program("ip", holds ? "echo 2: eth0 inet\n" : "");
        _box.Folder.Program("iptables", $"printf '%s ' \"$2\" >> {_box.Folder["changes"]}\n");
        _box.Folder.Program("curl", $"case $* in *//10.0.0.14:*) [ -e {_box.Folder["replaced"]} ] || exit {ofCurl} ;; esac\n");
        var spec = Samples.Spec() with { GatewayIp = Samples.GatewayIp };

        var result = await _box.RunAsync(
            $"""
            {Keepalived.Files(SharedIp.Gateway, spec, spec.Workers.First())}
            mkdir -p /etc/clusterpanel /run/$name; wanted_settings > $settings; wanted_script > gateway-ip
            ! sh gateway-ip check && touch replaced && sh gateway-ip {next} && sh gateway-ip check
            """
        );

        Assert.Equal((0, changes), (result.ExitCode, _box.Folder.Read("changes").Trim()));
    }
}
