namespace ClusterPanel.Core.Tests.Shell;

/// <summary>A folder that is deleted after the test.</summary>
internal sealed class TempFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("core-tests-").FullName;

    public string this[string name] => System.IO.Path.Combine(Path, name);

    public string Write(string name, string text)
    {
        Directory.CreateDirectory(System.IO.Path.GetDirectoryName(this[name])!);
        using var alone = Tool.Starting.EnterScope();
        File.WriteAllText(this[name], text);
        return this[name];
    }

    /// <summary>A small program in <c>bin/</c>, which precedes the real one in PATH.</summary>
    public void Program(string name, string text)
    {
        Write("bin/" + name, "#!/bin/sh\n" + text);
        File.SetUnixFileMode(this["bin/" + name], UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public string Read(string name) => File.ReadAllText(this[name]);

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
