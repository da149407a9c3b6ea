using System.Text.RegularExpressions;
using ClusterPanel.Builder.Sources;
using Microsoft.AspNetCore.Http;
using static ClusterPanel.Tests.Fakes.FakeUpstream;

namespace ClusterPanel.Builder.Tests;

public sealed class SourceFaultTests : BuildBench
{
    private const string Page = "<!DOCTYPE html><title>Blocked</title>";
    private const string Denied = """{"errors": [{"code": "DENIED", "message": "不在白名单. not in the allowlist"}]}""";
    private static readonly string Password = Convert.ToBase64String("user:secret"u8);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Build_ConnectionIsCut_AsksForTheRest(bool ignoresRanges)
    {
        On("kubelet$", (c, count) =>
        {
            c.Response.ContentLength = count == 1 ? 15 : null;
            return count == 1 ? c.Response.WriteAsync("program")
                : ignoresRanges ? c.Response.WriteAsync("program kubelet")
                : null;
        });

        Assert.Equal("program kubelet"u8.ToArray(), Unpack(await BuildAsync())["kube/bin/kubelet"]);
        Assert.Equal(["", "bytes=7-"], Ranges());
    }

    [Theory]
    [InlineData("program", "bytes=7-")]
    [InlineData("program kubelet")]
    [InlineData("<html>", "bytes=6-", "")]
    [InlineData("longer than the file", "bytes=20-", "")]
    public async Task Build_EarlierOneWasKilled_UsesItsPartIfThatFits(string part, params string[] ranges)
    {
        Write($"cache/{Sum(Server.Files[Kubelet])}.part", System.Text.Encoding.ASCII.GetBytes(part));

        Assert.Equal("program kubelet"u8.ToArray(), Unpack(await BuildAsync())["kube/bin/kubelet"]);
        Assert.Equal(ranges, Ranges());
    }

    [Theory]
    [InlineData(429, "17", 17)]
    [InlineData(429, null, 30)]
    [InlineData(503, null, 1)]
    public async Task Build_ServerIsBusy_Waits(int code, string? retryAfter, double seconds)
    {
        On("pause/manifests", (c, count) => count == 1 ? Answer(c, code, "Retry-After", retryAfter) : null);

        await BuildAsync();

        Assert.Equal([seconds], Time.Pauses);
    }

    [Fact]
    public async Task Read_ServerSendsNothing_TriesAgainAndGivesUp()
    {
        On("", (c, _) => Task.Delay(Timeout.Infinite, c.RequestAborted));
        using var client = new SourceClient(new Mirrors(Rules).LocalServers);
        var downloader = new Downloader(new(client, Logins), Time, _ => { }) { Silence = TimeSpan.FromMilliseconds(20) };

        var e = await Assert.ThrowsAsync<SourceException>(() => downloader.ReadAsync("kubelet", new(Server.Url + Kubelet), Token));

        Assert.Matches("stopped sending kubelet. Try again later", e.Message);
        Assert.Equal([1, 2, 4, 8, 16], Time.Pauses);
    }

    [Theory]
    [InlineData("kubelet$", 200, "other", "^kubelet 1.34.3 from 127.0.0.1:.* has the SHA-256 .* Use another mirror")]
    [InlineData("kubelet$", 200, Page, "^127.0.0.1:.* sent a web page instead of kubelet")]
    [InlineData("calico.yaml", 200, Page, "sent a web page instead of calico")]
    [InlineData("kubelet.sha256", 200, "", "has no checksum of kubelet")]
    [InlineData("etcd/blobs", 200, "x", "etcd:3.* has the SHA-256")]
    [InlineData("etcd/manifests", 403, Page, "refuses registry.k8s.io/etcd:3.*-0 .403")]
    [InlineData("etcd/manifests", 200, """{"config": {"digest": "sha256:../x"}}""", "did not send an OCI")]
    [InlineData("etcd/manifests", 429, "", "too many requests.* Try again later")]
    [InlineData("stable", 404, Page, "^Kubernetes 1.34 is not at http.* Check the version")]
    [InlineData("stable", 200, "v1.33.0", "does not describe Kubernetes 1.34")]
    [InlineData("constants", 200, "package constants", "constants.go .* as coredns=TAG, pause=TAG, etcd=TAG")]
    [InlineData("etcd/manifests", 403, Denied, "refuses .*etcd.* .403. and says: \"不在白名单. not in the allowlist\"\\. Check")]
    [InlineData("etcd/blobs", 403, Denied, "not in the allowlist")]
    [InlineData("etcd/manifests", 403, """{"errors": [{"message": "a\u001b[2J\nb"}]}""", "says: \"a .2J b\"")]
    [InlineData("etcd/manifests", 403, """{"errors": [null, {"message": " "}]}""", ".403.\\. Check")]
    [InlineData("etcd/manifests", 403, """{"errors": "none"}""", ".403.\\. Check")]
    public Task Build_WrongAnswer_NamesTheSourceAndLeavesNothing(string path, int code, string body, string message)
    {
        On(path, (c, _) => Results.Text(body, statusCode: code).ExecuteAsync(c));
        return FailsAsync(message);
    }

    [Fact]
    public Task Build_RefusalIsLong_QuotesItsBeginning()
    {
        On("etcd/", (c, _) =>
            Results.Text($$"""{"errors": [{"message": "{{new string('x', 2000)}}"}]}""", statusCode: 403).ExecuteAsync(c)
        );
        return FailsAsync("says: \"x{300}\"");
    }

    [Theory]
    [InlineData("amd64")]
    [InlineData("amd64", "s390x")]
    public Task Build_ImageLacksTheArchitecture_NamesIt(params string[] architectures)
    {
        Server.AddImage("registry.k8s.io/pause:3.10.1", architectures);
        return FailsAsync("has no registry.k8s.io/pause:3.10.1 for arm64");
    }

    [Fact]
    public Task Build_ArchiveIsNone_NamesIt()
    {
        Server.Add($"{Plugins}.sha256", Server.Add(Plugins, "no gzip at all"));
        return FailsAsync("v1.9.1.tgz is not an archive of programs");
    }

    [Fact]
    public async Task Build_TokensExpireAndRegistryRedirects_RenewsThemAndPassesNoneOn()
    {
        await using var storage = await OtherServerAsync(isAllowed: true);
        SignIn();
        var valid = 0;
        On("^/token|/pause/", (c, _) =>
        {
            if (c.Request.Path == "/token")
            {
                var isRight = c.Request.Headers.Authorization == $"Basic {Password}" && c.Request.Query["scope"] == "repository:pause:pull";
                return isRight ? c.Response.WriteAsync($$"""{"access_token": "t{{valid}}"}""") : Answer(c, 401);
            }

            if (c.Request.Headers.Authorization != $"Bearer t{valid}")
            {
                return Challenge(c, Server);
            }

            valid++;
            return Answer(c, 307, "Location", storage.Url + c.Request.Path);
        });

        await BuildAsync();

        Assert.InRange(storage.Requests.Count, 3, 5);
        Assert.All(storage.Requests, r => Assert.Empty(r.Authorization));
    }

    [Fact]
    public async Task Build_FileServerWantsAPassword_GetsItIfThereIsOne()
    {
        On("kubelet$", (c, _) => c.Request.Headers.Authorization == $"Basic {Password}" ? null : Answer(c, 401));
        await FailsAsync("refuses kubelet 1.34.3 .401.* your credentials");
        SignIn();

        Assert.Contains("kube/bin/kubelet", Unpack(await BuildAsync()));
    }

    [Fact]
    public async Task Build_TargetOfARedirectNamesARealm_GetsNoPassword()
    {
        await using var other = await OtherServerAsync(isAllowed: true);
        SignIn();
        other.Fault = c => Challenge(c, other);
        On("/pause/", (c, _) => Answer(c, 307, "Location", other.Url));

        await FailsAsync("401");

        Assert.Empty(Assert.Single(other.Requests).Authorization);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Build_RedirectOrRealmLeadsToThisComputer_IsRefused(bool isRealm)
    {
        await using var other = await OtherServerAsync(isAllowed: false);
        On("/etcd/", (c, _) => isRealm ? Challenge(c, other) : Answer(c, 307, "Location", other.Url));

        await FailsAsync("LocalPackageServers");

        Assert.Empty(other.Requests);
    }

    private async Task<FakeUpstream> OtherServerAsync(bool isAllowed)
    {
        var other = new FakeUpstream();
        await other.StartAsync();
        Rules.AddRange(isAllowed ? [$"unused.example={other.Url}"] : []);
        return other;
    }

    private void SignIn() => Logins = Logins.Parse($$"""{"auths": {"{{Server.Url}}": {"auth": "{{Password}}"} } }""");

    private IEnumerable<string> Ranges() => Server.Requests.Where(r => r.Path == Kubelet).Select(r => r.Range);

    private void On(string path, Func<HttpContext, int, Task?> answer)
    {
        var count = 0;
        Server.Fault = c => Regex.IsMatch(c.Request.Path.Value!, path) ? answer(c, Interlocked.Increment(ref count)) : null;
    }

    private static Task Challenge(HttpContext context, FakeUpstream realm) =>
        Answer(context, 401, "WWW-Authenticate", $"Bearer realm=\"{realm.Url}/token\",service=\"lab\",scope=\"repository:pause:pull\"");

    private static Task Answer(HttpContext context, int code, string header = "WWW-Authenticate", string? value = "Basic")
    {
        (context.Response.StatusCode, context.Response.Headers[header]) = (code, value);
        return Task.CompletedTask;
    }
}
