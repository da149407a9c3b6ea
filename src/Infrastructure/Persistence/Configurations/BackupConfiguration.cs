using ClusterPanel.Core.Backups;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence.Configurations;

// No foreign keys: backups outlive their cluster, and neither the panel nor its disk has a row.
internal sealed class BackupConfiguration
    : IEntityTypeConfiguration<BackupRow>,
        IEntityTypeConfiguration<BackupTargetRow>,
        IEntityTypeConfiguration<BackupSchedule>
{
    public void Configure(EntityTypeBuilder<BackupRow> builder)
    {
        builder.Property(r => r.Id).ValueGeneratedNever();
        builder.Property(r => r.Backup).HasConversion<JsonColumn<Backup>, JsonColumnComparer<Backup>>();
        builder.HasIndex(r => new { r.ClusterId, r.VerifiedAt });
    }

    public void Configure(EntityTypeBuilder<BackupTargetRow> builder)
    {
        builder.Property(r => r.Id).ValueGeneratedNever();
        builder.Property(r => r.Target).HasConversion<JsonColumn<BackupTarget>, JsonColumnComparer<BackupTarget>>();
        builder.HasIndex(r => r.Name).IsUnique();
    }

    public void Configure(EntityTypeBuilder<BackupSchedule> builder)
    {
        builder.HasKey(s => s.ClusterId);
        builder.Property(s => s.ClusterId).ValueGeneratedNever();
        builder.Property(s => s.Problem).HasConversion<MessageColumn>();
    }
}
